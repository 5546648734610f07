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
  /** When it was told, or the app last seen since. */
  at: string;
  told: string;
}

const TABLE = 'verdict_notices';

/** In Backstage's own database, SQLite and PostgreSQL alike. */
export class DatabaseNoticeStore implements NoticeStore {
  readonly #knex: Knex;

  /** @param knex - as `openDatabase` gives it. */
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

  async change(
    app: NoticeSubject,
    { from, to, at }: { from: SentNotice; to: SentNotice; at: string },
  ): Promise<boolean> {
    if (from === undefined) {
      if (to === undefined) return true;
      const { ref, uid } = app;
      const inserted = await this.#knex<NoticeRow>(TABLE)
        .insert({ ...appColumns(ref), uid, at, told: to })
        .onConflict(['cluster', 'namespace', 'name'])
        // What was told of an earlier app of that name is over with it.
        .merge(['uid', 'at', 'told'])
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
