import { Knex } from 'knex';
import chunk from 'lodash/chunk';
import { randomUUID } from 'node:crypto';

const TABLE = 'alerts';
const BATCH = 200;

/** The last alert of one kind about one subject. */
export interface AlertRow {
  kind: string;
  subject: string;
  /** The app's name, which outlives the UID in `subject`. */
  app?: string | null;
  told: string;
  /**
   * - `sending`, `ending`: the alert, or its end, is being sent or awaits a retry. It may have arrived.
   * - `nobody`: no recipient had a member.
   * - `unsure`: it was accepted while the catalog did not respond to this plugin.
   */
  state: 'sending' | 'delivered' | 'nobody' | 'unsure' | 'ending' | 'ended';
  /** A notification replaces the earlier one with its scope. Empty if none is known. */
  scope: string;
  /** JSON. They also hear of the end, even if they no longer own the app. */
  recipients: string;
  /** JSON. These users get neither the alert nor its end, because they have another for the problem. */
  excluded?: string | null;
  is_digest: boolean;
  at: string;
  /** When it was last written, or its subject was last known to exist. A claim expires a fixed time later. */
  seen_at: string;
  version: string;
}

export type AlertKey = Pick<AlertRow, 'kind' | 'subject'>;

/** A row as it was read, and its next value, which gets a new version. */
export type Swap = AlertKey & {
  from?: AlertRow;
  to?: AlertRow;
};

export const isClaimed = (row?: AlertRow): boolean =>
  row?.state === 'sending' || row?.state === 'ending';

/** The alerts that all backend replicas share. Reads are from memory, so an idle app costs no query. */
export class AlertTable {
  #rows = new Map<string, Map<string, AlertRow>>();
  /** The subjects of the open alerts, by app and kind. */
  #open = new Map<string, Set<string>>();

  constructor(private readonly knex: Knex) {}

  async load(): Promise<void> {
    const rows = await this.knex<AlertRow>(TABLE);
    this.#rows = new Map();
    this.#open = new Map();
    for (const row of rows) this.#put(row, row);
  }

  /** The rows that share a notification, as the database has them now. */
  async readScope(scope: string): Promise<AlertRow[]> {
    return this.knex<AlertRow>(TABLE).where({ scope }).orderBy('subject');
  }

  /** The key of an app's open alert, which can be an earlier StatefulSet's. Default: `subject`. */
  keyOf(kind: string, app: string, subject: string): AlertKey {
    const open = this.#open.get(`${kind} ${app}`);
    const [earlier = subject] = !open || open.has(subject) ? [] : open;
    return { kind, subject: earlier };
  }

  get({ kind, subject }: AlertKey): AlertRow | undefined {
    return this.#rows.get(kind)?.get(subject);
  }

  /** `told` of the alert, unless it has ended. */
  told(key: AlertKey): string | undefined {
    const row = this.get(key);
    return row?.state === 'ended' ? undefined : row?.told;
  }

  all(kind?: string): AlertRow[] {
    const maps = kind ? [this.#rows.get(kind)] : [...this.#rows.values()];
    return maps.flatMap(it => [...(it?.values() ?? [])]);
  }

  /** Writes each row that no other replica has changed since it was read, and returns those as written. */
  async swap<T extends Swap>(swaps: readonly T[]): Promise<T[]> {
    const version = randomUUID();
    const keyOf = (it: T) => `${it.kind} ${it.subject}`;
    // In one order, so that two replicas neither deadlock nor split a digest.
    const sorted = [...swaps].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
    const won = await this.knex.transaction(async trx => {
      const written: T[] = [];
      for (const swap of sorted)
        if (await write(trx, swap, version)) written.push(swap);
      return written;
    });
    const stored = won.map(it => ({
      ...it,
      to: it.to && { ...it.to, version },
    }));
    for (const swap of stored) this.#put(swap, swap.to);
    return stored;
  }

  /** Deletes the rows that were last seen before a time, except the open ones of these subjects or apps. */
  async prune(
    before: string,
    present: readonly string[],
    now: string,
  ): Promise<void> {
    for (const subjects of chunk(present, BATCH))
      await this.knex(TABLE)
        .where(it => it.whereIn('subject', subjects).orWhereIn('app', subjects))
        .whereIn('state', ['delivered', 'nobody', 'unsure'])
        .update({ seen_at: now });
    await this.knex(TABLE)
      .where('seen_at', '<', before)
      .whereNotIn('kind', ['start', 'setup'])
      .delete();
  }

  #put({ kind, subject }: AlertKey, row: AlertRow | undefined): void {
    const ofKind = this.#rows.get(kind) ?? new Map<string, AlertRow>();
    this.#rows.set(kind, ofKind);
    this.#open.get(`${kind} ${ofKind.get(subject)?.app}`)?.delete(subject);
    if (row) ofKind.set(subject, row);
    else ofKind.delete(subject);
    if (!row?.app || row.state === 'ended') return;
    const key = `${kind} ${row.app}`;
    this.#open.set(
      key,
      (this.#open.get(key) ?? new Set<string>()).add(subject),
    );
  }
}

async function write(
  trx: Knex.Transaction,
  { kind, subject, from, to }: Swap,
  version: string,
): Promise<boolean> {
  if (!from) {
    const inserted = await trx(TABLE)
      .insert({ ...to, version })
      .onConflict(['kind', 'subject'])
      .ignore()
      .returning('kind');
    return inserted.length > 0;
  }
  const row = trx(TABLE).where({ kind, subject, version: from.version });
  return (await (to ? row.update({ ...to, version }) : row.delete())) > 0;
}
