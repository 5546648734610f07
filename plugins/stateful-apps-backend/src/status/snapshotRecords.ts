import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  SnapshotContentFacts,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { handleOf } from '@stateful-apps/engine/status';
import { Knex } from 'knex';
import chunk from 'lodash/chunk';
import { createHash } from 'node:crypto';
import { contentOf } from '../watch/imports';
import { ClusterStore } from '../watch/types';

export const SNAPSHOT_TABLE = 'snapshot_owners';

/** SQLite allows about a thousand values per statement. */
const KEYS_PER_QUERY = 500;

export interface SnapshotRow extends AppRef {
  /** An object's UID, or a `handleKey`. */
  uid: string;
  owners: string;
  recorded_at: string;
  /** Only for the handle of a snapshot that survives its cluster: a `RemoteSnapshot`, as JSON. */
  remote?: string | null;
  is_retained?: boolean | null;
}

/** Tells the records of snapshot handles from those of UIDs. */
export const HANDLE_PREFIX = 'handle:';

/** The key of a handle's record. It holds only in the namespace of the original snapshot. */
export function handleKey(content: SnapshotContentFacts): string {
  const text = `${content.snapshot.namespace} ${handleOf(content)}`;
  return HANDLE_PREFIX + createHash('sha256').update(text).digest('hex');
}

/** The key of an object's record. The UID of an import is never recorded, so only its handle can give it owners. */
export function recordKey(
  store: ClusterStore,
  object: { uid: string } | VolumeSnapshotFacts,
): string {
  const content = 'importedFrom' in object && contentOf(store, object);
  return content ? handleKey(content) : object.uid;
}

/** The rows of a query that have one of these keys. Handles accumulate, so no request reads them all. */
export async function readByKeys(
  query: Knex.QueryBuilder,
  keys: readonly string[],
): Promise<SnapshotRow[]> {
  const rows: SnapshotRow[] = [];
  for (const some of chunk([...new Set(keys)], KEYS_PER_QUERY))
    rows.push(...(await query.clone().whereIn('uid', some)));
  return rows;
}

/** The keys that `recordOfContent` looks up. */
export function contentKeys({
  content,
}: {
  content: SnapshotContentFacts;
}): string[] {
  return [handleKey(content), content.snapshot.uid ?? ''];
}

/** The record of a retained content. Until its handle is recorded, that of its deleted VolumeSnapshot applies. */
export function recordOfContent<T>(
  records: ReadonlyMap<string, T>,
  content: SnapshotContentFacts,
): T | undefined {
  const [handle, uid] = contentKeys({ content });
  return records.get(handle) ?? records.get(uid);
}

/** Whether all who own an app now also owned it then. */
export function wereOwners(
  present: readonly string[],
  recorded: readonly string[] = [],
): boolean {
  return present.every(it => recorded.includes(it));
}
