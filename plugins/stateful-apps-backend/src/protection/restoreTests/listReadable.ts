import {
  AppRef,
  RestoreTestList,
  RestoreTestRecord,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { decodeCursor, encodeCursor } from '../../lib/cursor';
import { AppOwners } from '../../auth/owners';
import { AppStore } from '../../status/AppStore';
import { RestoreTests } from './RestoreTests';

/** How many tests are read at once for a caller who may read only some. */
const BATCH = 2_000;

const position = z
  .tuple([z.string(), z.string()])
  .transform(([startedAt, id]) => ({ startedAt, id }));

/** One page of the tests that a caller may read, newest first. Its cursor never names a hidden test. */
export async function listReadable(
  options: { tests: RestoreTests; store: AppStore; owners: AppOwners },
  query: { ref?: AppRef; since?: string; limit: number; cursor?: string },
  mayRead: (app: AppResource) => boolean,
): Promise<RestoreTestList> {
  const { tests, store, owners } = options;
  const { limit, cursor, ...filter } = query;
  let before = cursor ? decodeCursor(position, cursor) : undefined;
  const found: RestoreTestRecord[] = [];
  for (let size = limit + 1; found.length <= limit; size = BATCH) {
    const rows = await tests.list({ ...filter, before, limit: size });
    // Owning an app gives no access to the tests of an earlier one of its name.
    const records = rows.map(row => {
      const record = store.get(row);
      return record && appUidOf(record.statefulSet) === row.appUid
        ? record
        : undefined;
    });
    await owners.load([...new Set(records)]);
    rows.forEach(({ appUid: _, test, ...ref }, index) => {
      if (mayRead({ ref, owners: owners.of(records[index]) }))
        found.push({ ...ref, test });
    });
    if (rows.length < size) break;
    before = rows[size - 1].test;
  }
  const items = found.slice(0, limit);
  if (found.length <= limit) return { items };
  const { startedAt, id } = items[limit - 1].test;
  return { items, nextCursor: encodeCursor([startedAt, id]) };
}
