import {
  ANNOTATION_COPY_LOCATION,
  CopyLocation,
  LossKind,
  SNAPSHOT_DRIVERS,
  SurvivalAnswer,
  SurvivingCopy,
  StorageClassFacts,
  VolumeSnapshotClassFacts,
  VolumeSnapshotFacts,
} from '../../common';
import { AssessContext } from '../context';
import { isPinnedToHost, pinnedNodes } from '../nodeAffinity';

export type Survives = Record<LossKind, SurvivingCopy>;

/** What the storage of a PVC does with its snapshots. */
export interface SnapshotStorage {
  survives: Survives;
  /** Absent if unknown. */
  location?: CopyLocation;
  /** The node that has the volume, if only one has. */
  node?: string;
  isNotAtomic?: boolean;
  /** Why no snapshot can be restored, with the fix. */
  whyUnusable?: string;
  /** Why an answer is unknown, with the fix. */
  whyUnknown?: string;
}

/**
 * The losses that a copy survives.
 *
 * @param location - Absent if unknown.
 */
export function survivesAt(
  location: CopyLocation | undefined,
  facts: { isPinned?: boolean; statedBy?: string; namespace: SurvivalAnswer },
): Survives {
  const { isPinned, statedBy, namespace } = facts;
  const withVolume = isPinned ? 'no' : 'unknown';
  const [pvc, node, inNamespace, cluster] = (
    {
      volume: ['no', withVolume, 'no', 'no'],
      node: ['yes', 'no', namespace, 'no'],
      storage: ['yes', 'yes', namespace, 'no'],
      remote: ['yes', 'yes', namespace, 'yes'],
      // Deleting a namespace deletes its PVCs too.
      unknown: [
        'unknown',
        withVolume,
        namespace === 'no' ? 'no' : 'unknown',
        'no',
      ],
    } as const
  )[location ?? 'unknown'];
  const cell = (answer: SurvivalAnswer): SurvivingCopy => ({
    answer,
    ...(statedBy && { basis: 'stated', statedBy }),
    ...(!location && answer === 'no' && { basis: 'assumed' }),
  });
  return {
    pvc: cell(pvc),
    node: cell(node),
    // The deletion policy is read, wherever the snapshot is.
    namespace: location === 'volume' ? cell('no') : { answer: inNamespace },
    cluster: cell(cluster),
  };
}

const NO: SurvivingCopy = { answer: 'no' };
export const SURVIVES_NOTHING: Survives = {
  pvc: NO,
  node: NO,
  namespace: NO,
  cluster: NO,
};

/** From the least to the most that a copy survives. */
const LOCATIONS = ['volume', 'node', 'storage', 'remote'] as const;

/** The location that promises least, of those that are known. */
export function leastOf(
  ...locations: Array<CopyLocation | 'invalid' | undefined>
): CopyLocation | undefined {
  return LOCATIONS.find(it => locations.includes(it));
}

const has = (
  from: { parameters?: Record<string, string> } | undefined,
  { key, value }: { key: string; value: RegExp },
) => value.test(from?.parameters?.[key] ?? '');

/** Where a class stores snapshots. A parameter is observed, so no statement promises more than it shows. */
function locate(
  known: (typeof SNAPSHOT_DRIVERS)[number] | undefined,
  classes: {
    snapshotClass?: VolumeSnapshotClassFacts;
    storageClass?: StorageClassFacts;
  },
): CopyLocation | undefined {
  const { unless = [], requires, location } = known ?? {};
  const stated = classes.snapshotClass?.copyLocation;
  const match = unless.find(it => !classes[it.of] || has(classes[it.of], it));
  const isUnread =
    (match && !classes[match.of]) || (requires && !classes.storageClass);
  if (stated === 'invalid' || isUnread) return leastOf(stated);
  return match ? leastOf(match.location, stated) : (stated ?? location);
}

/** Kubernetes deletes a snapshot by its content's policy, which was the class's when it was taken. */
function survivesNamespace(
  { uid, content }: Partial<VolumeSnapshotFacts>,
  snapshotClass: VolumeSnapshotClassFacts | undefined,
): SurvivalAnswer {
  if (content) return content.isRetained ? 'yes' : 'no';
  if (snapshotClass && snapshotClass.deletionPolicy !== 'Retain') return 'no';
  return snapshotClass && !uid ? 'yes' : 'unknown';
}

/**
 * The one answer to which losses a snapshot survives. Protection, statuses and plans all read it.
 *
 * @param snapshot - Without a UID, one that would be taken now.
 */
export function snapshotStorage(
  context: AssessContext,
  snapshot: Partial<VolumeSnapshotFacts>,
): SnapshotStorage {
  const { inputs, claims, persistentVolumes } = context;
  const { claim = '', className, copyLocation: recorded } = snapshot;
  const { volumeName = '', storageClassName } = claims.get(claim) ?? {};
  const volume = persistentVolumes.get(volumeName);
  const named = inputs.snapshots?.classes?.find(it => it.name === className);
  // A class that was created again says nothing about earlier snapshots.
  const isRecreated =
    Date.parse(named?.creationTimestamp ?? '') >
    Date.parse(snapshot.creationTimestamp ?? '');
  const snapshotClass = isRecreated ? undefined : named;
  const storageClass = inputs.storageClasses.find(
    it => it.name === storageClassName,
  );
  const driver = named?.driver ?? volume?.driver ?? '';
  const known = SNAPSHOT_DRIVERS.find(it => it.name.test(driver));
  const { requires, isNotAtomic } = known ?? {};
  if (requires && storageClass && !has(storageClass, requires))
    return { survives: SURVIVES_NOTHING, whyUnusable: requires.otherwise };

  // A class that now promises less may have been corrected.
  const location = leastOf(
    recorded,
    locate(known, { snapshotClass, storageClass }),
  );
  const isStated =
    location && (!known || location === snapshotClass?.copyLocation);
  const isPinned = volume && (isPinnedToHost(volume) || !!volume.singleCopy);
  const survives = survivesAt(location, {
    isPinned,
    statedBy: isStated ? `VolumeSnapshotClass ${className}` : undefined,
    namespace: survivesNamespace(snapshot, snapshotClass),
  });
  // After a lost cluster, only the handle that was read from its content leads to a snapshot.
  if (snapshot.uid && !snapshot.content && survives.cluster.answer === 'yes')
    survives.cluster = { answer: 'unknown' };
  return {
    survives,
    location,
    node: isPinned ? pinnedNodes(context, volume)?.[0] : undefined,
    isNotAtomic,
    whyUnknown: whyUnknown(snapshotClass, location),
  };
}

function whyUnknown(
  found: { name: string; driver: string } | undefined,
  location: CopyLocation | undefined,
): string {
  if (location && location !== 'volume')
    return 'The VolumeSnapshotContents cannot be read, so it is unknown whether the snapshots survive their namespace or their cluster. Ask an administrator to run the setup check.';
  if (!found)
    return 'The VolumeSnapshotClass of the snapshots was deleted or cannot be read, so it is unknown which losses they survive. Ask an administrator to run the setup check.';
  if (location === 'volume')
    return 'The snapshots are stored with their volume, which may be on one node.';
  return `It is unknown where ${found.driver} stores snapshots. Ask a cluster administrator to annotate VolumeSnapshotClass ${found.name} with ${ANNOTATION_COPY_LOCATION}: volume, node, storage or remote.`;
}
