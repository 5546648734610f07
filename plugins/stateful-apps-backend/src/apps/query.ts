import { appSortValue } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod';
import { AppRecord } from '../state/AppRecord';
import { decodeCursor } from '../service/decodeCursor';
import { encodeCursor } from '../service/encodeCursor';
import { ListAppsRequest } from './StatefulAppsService';

/** A row's place in the order of `compareApps`. */
type Position = [
  value: string | number,
  name: string,
  namespace: string,
  cluster: string,
];

const DEFAULT_SORTING = 'state asc';

/** One page of apps. The cursor names the last row shown, so that rows which come and go meanwhile shift nothing. */
export function pageOfRows(
  records: AppRecord[],
  request: Pick<ListAppsRequest, 'limit' | 'cursor' | 'sort' | 'order'>,
): { page: AppRecord[]; nextCursor?: string } {
  const { limit, cursor, sort = 'state', order = 'asc' } = request;
  const sorting = `${sort} ${order}`;
  const direction = order === 'asc' ? 1 : -1;
  const sorted = records
    .map(record => {
      const { cluster, namespace, name } = record.view.ref;
      const value = appSortValue(record.summary, sort);
      const position: Position = [value, name, namespace, cluster];
      return { record, position };
    })
    .sort((a, b) => compare(a.position, b.position, direction));
  const last = cursor === undefined ? undefined : readCursor(cursor, sorting);
  const rest = last
    ? sorted.filter(({ position }) => compare(position, last, direction) > 0)
    : sorted;
  const shown = rest.slice(0, limit);
  const page = shown.map(({ record }) => record);
  if (rest.length <= limit) return { page };
  const { position } = shown[shown.length - 1];
  // Cursors of the default order omit it, so that older backend replicas can read them.
  const suffix = sorting === DEFAULT_SORTING ? [] : [sorting];
  return { page, nextCursor: encodeCursor([...position, ...suffix]) };
}

/** Refuses the cursor of another order, which would skip or repeat rows. */
function readCursor(cursor: string, sorting: string): Position {
  const schema = z
    .tuple([
      z.union([z.number().int(), z.string()]),
      z.string(),
      z.string(),
      z.string(),
    ])
    .rest(z.string())
    .refine(parts => (parts[4] ?? DEFAULT_SORTING) === sorting);
  const [value, name, namespace, cluster] = decodeCursor(schema, cursor);
  return [value, name, namespace, cluster];
}

function compare(a: Position, b: Position, direction: number): number {
  for (let index = 0; index < a.length; index++) {
    const sign = index === 0 ? direction : 1;
    if (a[index] < b[index]) return -sign;
    if (a[index] > b[index]) return sign;
  }
  return 0;
}
