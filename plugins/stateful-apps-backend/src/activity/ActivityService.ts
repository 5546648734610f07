import { ActivityView, AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  titleOfRun,
  withoutStoredOutput,
} from '@stateful-apps/backstage-plugin-common/internal';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import { Knex } from 'knex';
import { z } from 'zod';
import { decodeCursor, encodeCursor } from '../lib/cursor';
import { AppAccess } from '../auth/createAppAccess';
import { appColumns } from '../lib/database/queries';
import { RepairRow } from '../operations/journal/rows';
import { AppStore } from '../status/AppStore';

/** How many runs are read at once for a caller who may read only some. */
const BATCH = 2_000;
/** A query names at most this many apps. With more, the newest runs soon fill a page. */
const MAX_APPS = 300;

const APP_KEY = ['cluster', 'namespace', 'name'];

type Matcher = (app: AppResource) => boolean;
type Position = [approvedAt: string, id: string];
type Key = Pick<
  RepairRow,
  'id' | 'cluster' | 'namespace' | 'name' | 'set_uid' | 'approved_at'
>;

interface ActivityQuery {
  cluster?: string;
  limit: number;
  cursor?: string;
}

/** Lists the journal's runs of all apps, each to the callers who can read it on its app's page. */
export class ActivityService {
  constructor(
    private readonly options: Pick<AppAccess, 'owners'> & {
      knex: Knex;
      store: AppStore;
    },
  ) {}

  async list(query: ActivityQuery, mayRead: Matcher): Promise<ActivityView> {
    const keys = await this.#readable(query, mayRead);
    const page = keys.slice(0, query.limit);
    const rows = await this.#newestFirst()
      .whereIn(
        'id',
        page.map(it => it.id),
      )
      .select(
        'id',
        'cluster',
        'namespace',
        'name',
        'request',
        'state',
        'why',
        'approved_by',
        'reason',
        'approved_at',
        'ended_at',
      );
    const last = keys.length > page.length && page.at(-1);
    return {
      // A container's output requires the logs permission, which the run's own page checks.
      items: withoutStoredOutput(
        rows.map(row => {
          const { id, state, reason, why } = row;
          const [ref, request] = [appColumns(row), JSON.parse(row.request)];
          return {
            id,
            ref,
            repair: request.repair,
            title: titleOfRun({ ref, request }),
            state,
            reason,
            why: why ?? undefined,
            approvedBy: row.approved_by,
            approvedAt: row.approved_at,
            endedAt: row.ended_at ?? undefined,
          };
        }),
      ),
      ...(last && { nextCursor: encodeCursor([last.approved_at, last.id]) }),
    };
  }

  /** More than a page of readable runs, if there are so many. A cursor thus never names a hidden run. */
  async #readable(
    { cluster, limit, cursor }: ActivityQuery,
    mayRead: Matcher,
  ): Promise<Key[]> {
    const { owners, store } = this.options;
    let before: Position | undefined = cursor
      ? decodeCursor(z.tuple([z.string(), z.string()]), cursor)
      : undefined;
    const found: Key[] = [];
    let apps: AppRef[] | undefined;
    for (let size = limit + 1; found.length <= limit; size = BATCH) {
      const query = this.#newestFirst()
        .where(cluster ? { cluster } : {})
        .limit(size);
      if (apps && apps.length <= MAX_APPS)
        query.whereIn(
          APP_KEY,
          apps.map(it => [it.cluster, it.namespace, it.name]),
        );
      if (before) query.whereRaw('(approved_at, id) < (?, ?)', before);
      const keys: Key[] = await query.select(
        'id',
        'cluster',
        'namespace',
        'name',
        'set_uid',
        'approved_at',
      );
      // Owning an app gives no access to the runs of an earlier one of its name.
      const records = keys.map(key => {
        const record = store.get(key);
        return record && appUidOf(record.statefulSet) === key.set_uid
          ? record
          : undefined;
      });
      await owners.load([...new Set(records)]);
      found.push(
        ...keys.filter((key, index) =>
          mayRead({ ref: appColumns(key), owners: owners.of(records[index]) }),
        ),
      );
      if (keys.length < size) break;
      before = [keys[size - 1].approved_at, keys[size - 1].id];
      if (found.length <= limit) apps ??= await this.#readableApps(mayRead);
      if (apps?.length === 0) break;
    }
    return found;
  }

  /** The apps with a run that the caller may be able to read, so that an owner of few does not read all runs. */
  async #readableApps(mayRead: Matcher): Promise<AppRef[]> {
    const { knex, owners, store } = this.options;
    const refs: AppRef[] = await knex('repairs').distinct(APP_KEY);
    await owners.load(refs.map(ref => store.get(ref)));
    return refs.filter(
      ref =>
        mayRead({ ref, owners: owners.of(store.get(ref)) }) ||
        mayRead({ ref, owners: [] }),
    );
  }

  #newestFirst() {
    return this.options
      .knex<RepairRow>('repairs')
      .orderBy('approved_at', 'desc')
      .orderBy('id', 'desc');
  }
}
