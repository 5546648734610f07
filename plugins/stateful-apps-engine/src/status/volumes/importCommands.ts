import {
  groupBy,
  RetainedSetsView,
  RetainedSetView,
  RetainedSnapshot,
  shellCommand,
  SNAPSHOT_KEYS,
} from '../../common';

/** How many snapshots the page of an app that is gone lists. */
export const RETAINED_LISTED = 50;

const apiVersion = 'snapshot.storage.k8s.io/v1';

/** A second content for the same handle, because the retained one stays bound to its deleted VolumeSnapshot. */
function importManifests(retained: RetainedSnapshot): object[] {
  const { content, importName, claim, set, takenAt } = retained;
  const { namespace } = content.snapshot;
  const name = `${claim}-${set}`;
  return [
    {
      apiVersion,
      kind: 'VolumeSnapshotContent',
      metadata: { name: importName },
      spec: {
        deletionPolicy: 'Retain',
        driver: content.driver,
        source: { snapshotHandle: content.handle },
        sourceVolumeMode: content.volumeMode,
        volumeSnapshotClassName: content.className,
        volumeSnapshotRef: { name, namespace },
      },
    },
    {
      apiVersion,
      kind: 'VolumeSnapshot',
      metadata: {
        name,
        namespace,
        annotations: {
          [SNAPSHOT_KEYS.set]: set,
          [SNAPSHOT_KEYS.sourceClaim]: claim,
          [SNAPSHOT_KEYS.takenAt]: takenAt,
          [SNAPSHOT_KEYS.restoreSize]: content.restoreBytes?.toString(),
        },
      },
      spec: {
        source: { volumeSnapshotContentName: importName },
        volumeSnapshotClassName: content.className,
      },
    },
  ];
}

function describeSet(snapshots: RetainedSnapshot[]): RetainedSetView {
  const [{ set, takenAt, content }] = snapshots;
  const { namespace } = content.snapshot;
  const sorted = [...snapshots].sort((a, b) =>
    a.claim.localeCompare(b.claim, 'en', { numeric: true }),
  );
  const recorded = sorted.filter(it => it.recorded);
  // Another cluster can lack the class, and the import would then never be ready.
  const classes = new Set(recorded.flatMap(it => it.content.className ?? []));
  return {
    name: set,
    takenAt,
    contents: sorted.map(it => ({ name: it.content.name, claim: it.claim })),
    ...(recorded.length > 0 && { isRecorded: true }),
    command: [
      ...[...classes].map(
        it => shellCommand`kubectl get volumesnapshotclass ${it}`,
      ),
      shellCommand`(kubectl get namespace ${namespace} 2>/dev/null || kubectl create namespace ${namespace})`,
      ...sorted
        .flatMap(importManifests)
        .map(
          it =>
            shellCommand`printf %s ${JSON.stringify(it)} | kubectl apply -f -`,
        ),
    ].join(' &&\n'),
  };
}

/**
 * The newest sets, each with the commands that import it.
 *
 * @param limit - The most snapshots to list. No set is cut, and the newest is always listed.
 */
export function retainedSetsView(
  retained: readonly RetainedSnapshot[],
  limit: number,
): { retained?: RetainedSetsView } {
  const sets = groupBy([...retained], it => it.set);
  if (sets.length === 0) return {};
  let count = 0;
  const listed = sets.filter((set, index) => {
    count += set.length;
    return index === 0 || count <= limit;
  });
  const omitted = sets.length - listed.length;
  return {
    retained: {
      items: listed.map(describeSet),
      ...(omitted > 0 && { omitted }),
    },
  };
}
