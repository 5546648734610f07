import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  ClaimRecord,
} from '@stateful-apps/backstage-plugin-common/internal';
import { isRecordExpired } from '@stateful-apps/engine/status';
import { Knex } from 'knex';
import { Clock, isoTime } from '../lib/clock';
import { CommitGroup } from '../lib/database/CommitGroup';
import { OutageLog } from '../lib/database/OutageLog';
import { appColumns } from '../lib/database/queries';

const TABLE = 'claim_records';

/** A missing StatefulSet is noticed, and a failed write is repeated, within this time. */
const SWEEP_MS = 60_000;

interface Row extends AppRef {
  record: string;
  deleted?: string | null;
}

interface Entry {
  ref: AppRef;
  record: ClaimRecord;
  /** The record as the database has it. */
  saved?: string;
  isSaving?: boolean;
  /** The UIDs of the PVCs that this plugin deleted. */
  deleted: string[];
  requeue?: () => void;
}

interface Options {
  knex: Knex;
  clock: Clock;
  logger: LoggerService;
}

const deletedOf = (row?: Pick<Row, 'deleted'>): string[] =>
  JSON.parse(row?.deleted ?? '[]');

/** Remembers which data each app's volumes hold, also beyond its StatefulSet. Assessments read them from memory. */
export class ClaimRecords {
  readonly #entries = new Map<string, Entry>();
  readonly #outage: OutageLog;
  readonly #writes: CommitGroup<Row, undefined>;

  private constructor(private readonly options: Options) {
    this.#outage = new OutageLog('Records of PVCs', options.logger);
    this.#writes = new CommitGroup(options.knex, async (tx, rows) => {
      await tx<Row>(TABLE)
        .insert(rows)
        .onConflict(['cluster', 'namespace', 'name'])
        .merge(['record']);
      return rows.map(() => undefined);
    });
  }

  /** Loads before the first assessment, which would otherwise overwrite the earlier PVCs. */
  static async load(options: Options): Promise<ClaimRecords> {
    const records = new ClaimRecords(options);
    for (const row of await options.knex<Row>(TABLE)) {
      const ref = appColumns(row);
      const key = stringifyAppRef(ref);
      try {
        const record = JSON.parse(row.record);
        records.#entries.set(key, {
          ref,
          record,
          saved: row.record,
          deleted: deletedOf(row),
        });
      } catch {
        options.logger.warn(
          `The stored PVCs of ${key} are damaged. They are recorded again from now on.`,
        );
        await records.#row(ref).delete();
      }
    }
    return records;
  }

  of(ref: AppRef): Pick<AppInputs, 'claimRecord' | 'deletedClaims'> {
    const entry = this.#entries.get(stringifyAppRef(ref));
    return entry
      ? { claimRecord: entry.record, deletedClaims: entry.deleted }
      : {};
  }

  /**
   * Stores what an assessment has found.
   *
   * @param requeue - Called if `of` changes without another assessment.
   */
  put(ref: AppRef, record: ClaimRecord, requeue: () => void): void {
    const key = stringifyAppRef(ref);
    const before = this.#entries.get(key);
    const isChanged = JSON.stringify(record) !== JSON.stringify(before?.record);
    const entry: Entry = Object.assign(before ?? { ref, deleted: [] }, {
      record,
      requeue,
    });
    this.#entries.set(key, entry);
    if (isChanged) void this.#save(entry);
  }

  /** Records that this plugin has deleted a PVC. Never rejects, because the deletion has happened. */
  async exempt(ref: AppRef, uid: string): Promise<void> {
    this.#entries.get(stringifyAppRef(ref))?.deleted.push(uid);
    await this.#attempt(async () => {
      const row = await this.#row(ref).first();
      const earlier = deletedOf(row).filter(it => row?.record.includes(it));
      await this.#row(ref).update({
        deleted: JSON.stringify([...earlier, uid]),
      });
    });
  }

  /**
   * Times the absence of apps, and deletes the records of those that did not return.
   *
   * @returns a function that stops it.
   */
  start(isGone: (ref: AppRef) => boolean): () => void {
    const { clock } = this.options;
    let cancel: () => void;
    const sweep = () => {
      cancel = clock.after(SWEEP_MS, sweep);
      const now = isoTime(clock);
      for (const entry of this.#entries.values()) {
        const isMissing = isGone(entry.ref);
        if (isMissing) entry.record.goneAt ??= now;
        if (isMissing && isRecordExpired(entry.record, now))
          void this.#delete(entry);
        else void this.#save(entry);
      }
    };
    cancel = clock.after(SWEEP_MS, sweep);
    return () => cancel();
  }

  #row(ref: AppRef) {
    return this.options.knex<Row>(TABLE).where(appColumns(ref));
  }

  #attempt(work: () => Promise<void>): Promise<void> {
    return work().then(
      () => this.#outage.succeeded(),
      error => this.#outage.failed(error),
    );
  }

  /** One write per app at a time, so that an older record never lands last. */
  async #save(entry: Entry): Promise<void> {
    const isSaved = () => entry.saved === JSON.stringify(entry.record);
    if (entry.isSaving || isSaved()) return;
    entry.isSaving = true;
    await this.#attempt(async () => {
      while (!isSaved()) {
        const record = JSON.stringify(entry.record);
        await this.#writes.write({ ...appColumns(entry.ref), record });
        if (entry.saved) await this.#readDeleted(entry);
        entry.saved = record;
      }
    });
    entry.isSaving = false;
  }

  /** Another backend replica may have deleted the app. */
  async #readDeleted(entry: Entry): Promise<void> {
    const added = deletedOf(await this.#row(entry.ref).first()).filter(
      it => !entry.deleted.includes(it),
    );
    entry.deleted.push(...added);
    if (added.length > 0) entry.requeue?.();
  }

  #delete(entry: Entry): Promise<void> {
    return this.#attempt(async () => {
      await this.#row(entry.ref).delete();
      entry.saved = undefined;
      // The app can have returned meanwhile.
      if (entry.record.goneAt) this.#entries.delete(stringifyAppRef(entry.ref));
    });
  }
}
