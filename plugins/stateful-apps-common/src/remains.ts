import { listFirst, wholeSeconds } from './lib/format';
import { AppRemains, DeleteAppResult, ToolRestore } from './model';

const KINDS = {
  claims: 'PersistentVolumeClaim',
  volumes: 'PersistentVolume',
  secrets: 'Secret',
  pods: 'Pod',
  snapshots: 'VolumeSnapshot',
  snapshotContents: 'VolumeSnapshotContent',
  remoteSnapshots: 'The record of remote snapshot',
} as const;

const CLUSTER_SCOPED = ['volumes', 'snapshotContents'];

const PLURALS: Record<AppRemains['unknown'][number], string> = {
  claims: 'PVCs',
  volumes: 'retained PersistentVolumes',
  secrets: 'Secrets',
  pods: 'running pods',
  snapshots: 'VolumeSnapshots',
  snapshotContents: 'retained VolumeSnapshotContents',
  remoteSnapshots: 'remote snapshots',
  backups: 'backups',
};

/** Names another tool's backup and what it has, without a full stop. */
export function nameRestore({ source, claims, takenAt }: ToolRestore): string {
  return `${source}, with ${listFirst(claims)} from ${takenAt}`;
}

/** One line for each remaining object, and one for all backups. */
export function listRemains(namespace: string, remains: AppRemains): string[] {
  const { backups } = remains;
  const lines = (Object.keys(KINDS) as Array<keyof typeof KINDS>).flatMap(key =>
    (remains[key] ?? []).map(
      name =>
        `${KINDS[key]} ${CLUSTER_SCOPED.includes(key) ? '' : `${namespace}/`}${name}`,
    ),
  );
  lines.push(...(remains.restores ?? []).map(nameRestore));
  if (backups.length === 0) return lines;
  const at = wholeSeconds(backups[0].createdAt);
  return [
    ...lines,
    backups.length === 1
      ? `1 backup, from ${at}`
      : `${backups.length} backups, the newest from ${at}`,
  ];
}

/** What outlasts a deletion. `changes` was read directly, so it can have objects that the watch lacks. */
export function listKept(
  namespace: string,
  { changes, remains }: Pick<DeleteAppResult, 'changes' | 'remains'>,
): string[] {
  const kept = changes
    .filter(it => it.change === 'kept')
    .map(({ object }) => `${object.kind} ${namespace}/${object.name}`);
  return [
    ...new Set([...kept, ...(remains ? listRemains(namespace, remains) : [])]),
  ];
}

/** The sentence about what could not be read, if anything. */
export function describeUnknown(
  unknown: AppRemains['unknown'] = [],
): string | undefined {
  if (unknown.length === 0) return undefined;
  return `These could not be checked, and may remain: ${unknown.map(it => PLURALS[it]).join(', ')}.`;
}

const COPIES = [
  'claims',
  'volumes',
  'snapshots',
  'snapshotContents',
  'remoteSnapshots',
  'backups',
] as const;

/** Whether every place for an app's data was checked, and none has any. */
export function hasLeftNoData(remains: AppRemains): boolean {
  return (
    !remains.restores?.length &&
    COPIES.every(it => !remains[it]?.length && !remains.unknown.includes(it))
  );
}
