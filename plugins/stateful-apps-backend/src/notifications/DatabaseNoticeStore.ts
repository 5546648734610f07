import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { appColumns } from '../lib/database/queries';
import {
  NoticeStore,
  NoticeSubject,
  OpenNotice,
  SentNotice,
} from './NoticeStore';

interface NoticeRow extends AppRef {
  uid: string;
  /** When the notice was sent or, if later, when the app was last seen. */
  at: string;
  told: string;
  incident: string | null;
}

const TABLE = 'verdict_notices';

/** Stores open notices in Backstage's database, on SQLite or PostgreSQL. */
export class DatabaseNoticeStore implements NoticeStore {
  readonly #knex: Knex;

  /** @param knex - the result of `openDatabase`. */
  constructor(knex: Knex) {
    this.#knex = knex;
  }

  async load(): Promise<Map<string, OpenNotice>> {
    const rows = await this.#knex<NoticeRow>(TABLE);
    return new Map(
      rows.map(row => {
        const { uid, told } = row;
        return [stringifyAppRef(row), { uid, told }];
      }),
    );
  }

  async find(app: NoticeSubject): Promise<SentNotice> {
    const row = await this.#of(app).first();
    return row?.told;
  }

  async incidentOf(app: NoticeSubject): Promise<string | undefined> {
    return (await this.#of(app).first())?.incident ?? undefined;
  }

  async change(
    app: NoticeSubject,
    { from, to, at, incident }: Parameters<NoticeStore['change']>[1],
  ): Promise<boolean> {
    if (from === undefined) {
      if (to === undefined) return true;
      const { ref, uid } = app;
      const inserted = await this.#knex<NoticeRow>(TABLE)
        .insert({
          ...appColumns(ref),
          uid,
          at,
          told: to,
          incident: incident ?? null,
        })
        .onConflict(['cluster', 'namespace', 'name'])
        // Overwrite the notice of an earlier StatefulSet with the same name.
        .merge(['uid', 'at', 'told', 'incident'])
        .whereNot(`${TABLE}.uid`, uid)
        .returning('told');
      return inserted.length > 0;
    }
    const present = this.#of(app).where({ told: from });
    const changed =
      to === undefined
        ? await present.delete()
        : await present.update({ at, told: to });
    return changed > 0;
  }

  async see(app: NoticeSubject, at: string): Promise<void> {
    await this.#of(app).update({ at });
  }

  async prune(before: string): Promise<void> {
    await this.#knex(TABLE).where('at', '<', before).delete();
  }

  #of({ ref, uid }: NoticeSubject) {
    return this.#knex<NoticeRow>(TABLE).where({ ...appColumns(ref), uid });
  }
}
