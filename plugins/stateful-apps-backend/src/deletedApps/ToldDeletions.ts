import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { groupBy } from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { Clock, isoTime } from '../lib/clock';
import { appColumns } from '../lib/database/queries';
import { KnownApp } from './KnownApps';

const TABLE = 'told_deletions';
/** A backend replica that has not sent its notification after this time has probably stopped. */
const CLAIM_MS = 120_000;
const TWO_DAYS_MS = 48 * 3_600_000;

/** One owner's part of a notification. */
export interface Telling {
  app: KnownApp;
  recipient: string;
}

/** A notification of which every app exists again. */
interface Outdated {
  scope: string;
  refs: AppRef[];
  recipients: string[];
}

/** Who was told of which deleted app, shared by all backend replicas. */
export class ToldDeletions {
  constructor(
    private readonly knex: Knex,
    private readonly clock: Clock,
  ) {}

  /** The app's owners that have not been told. */
  async untold({ ref, uid, last }: KnownApp): Promise<string[]> {
    const told = await this.knex(TABLE)
      .where({ cluster: ref.cluster, uid, state: 'sent' })
      .pluck('recipient');
    return last.owners.filter(it => !told.includes(it));
  }

  /** When an owner's recent digests were sent, in milliseconds since the epoch. */
  async digestTimes(recipient: string): Promise<number[]> {
    const rows = await this.knex(TABLE)
      .distinct('at')
      .where({ recipient, is_digest: true })
      .where('at', '>', this.#ago(TWO_DAYS_MS))
      .whereNot({ state: 'claimed' });
    return rows.map(it => Date.parse(it.at));
  }

  /** Returns those that no other backend replica has sent, or is sending. */
  claim(all: Telling[], isDigest: boolean): Promise<Telling[]> {
    const at = isoTime(this.clock);
    const expiry = this.#ago(CLAIM_MS);
    const keyOf = ({ app, recipient }: Telling) => `${app.uid} ${recipient}`;
    // In one order, so that two replicas neither deadlock nor split a group.
    const sorted = [...all].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
    return this.knex.transaction(async trx => {
      const claimed: Telling[] = [];
      for (const telling of sorted) {
        const { app, recipient } = telling;
        const rows = await trx(TABLE)
          .insert({
            ...appColumns(app.ref),
            uid: app.uid,
            recipient,
            state: 'claimed',
            at,
            is_digest: isDigest,
          })
          .onConflict(['cluster', 'uid', 'recipient'])
          .merge(['state', 'at', 'is_digest'])
          .whereRaw(
            `${TABLE}.state = 'returned' or (${TABLE}.state = 'claimed' and ${TABLE}.at < ?)`,
            [expiry],
          )
          .returning('uid');
        if (rows.length > 0) claimed.push(telling);
      }
      return claimed;
    });
  }

  /** Ends claims. Without the scope of a sent notification, they can be claimed again. */
  finish(claimed: Telling[], scope?: string): Promise<void> {
    return this.knex.transaction(async trx => {
      for (const { app, recipient } of claimed) {
        const { cluster } = app.ref;
        const row = trx(TABLE).where({ cluster, uid: app.uid, recipient });
        if (scope) await row.update({ state: 'sent', scope });
        else await row.where({ state: 'claimed' }).delete();
      }
    });
  }

  async outdated(): Promise<Outdated[]> {
    const scopes = this.knex(`${TABLE} as told`)
      .leftJoin('known_apps as app', {
        'app.cluster': 'told.cluster',
        'app.namespace': 'told.namespace',
        'app.name': 'told.name',
      })
      .where('told.state', 'sent')
      .groupBy('told.scope')
      .havingRaw('count(app.deleted_at) = 0 and count(app.uid) = count(*)')
      .select('told.scope');
    const rows = await this.knex(TABLE)
      .where({ state: 'sent' })
      .whereIn('scope', scopes);
    return groupBy(rows, it => it.scope).map(group => ({
      scope: group[0].scope,
      refs: groupBy(group, it => it.uid).map(([it]) => appColumns(it)),
      recipients: [...new Set<string>(group.map(it => it.recipient))],
    }));
  }

  /** Returns whether the notification had the other state. */
  async setReturned(scope: string, isReturned: boolean): Promise<boolean> {
    const changed = await this.knex(TABLE)
      .where({ scope, state: isReturned ? 'sent' : 'returned' })
      .update({ state: isReturned ? 'returned' : 'sent' });
    return changed > 0;
  }

  async prune(before: string): Promise<void> {
    await this.knex(TABLE).where('at', '<', before).delete();
  }

  #ago(ms: number): string {
    return new Date(this.clock.now() - ms).toISOString();
  }
}
