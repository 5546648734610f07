import {
  ANNOTATION_COPY_LOCATION,
  CopyLocation,
  LossKind,
  SNAPSHOT_DRIVERS,
  SurvivalAnswer,
  SurvivingCopy,
  VolumeSnapshotFacts,
} from '../../common';
import { AssessContext } from '../context';
import { isPinnedToHost, pinnedNodes } from '../nodeAffinity';

export type Survives = Record<LossKind, SurvivingCopy>;

/** What the storage of a PVC does with its snapshots. */
export interface SnapshotStorage {
  survives: Survives;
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
  facts: { isPinned?: boolean; isStated?: boolean; namespace: SurvivalAnswer },
): Survives {
  const { isPinned, isStated, namespace } = facts;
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
    ...(isStated && { basis: 'stated' }),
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

/** The one answer to which losses a snapshot survives. Protection, statuses and plans all read it. */
export function snapshotStorage(
  context: AssessContext,
  { claim = '', className }: Pick<VolumeSnapshotFacts, 'claim' | 'className'>,
): SnapshotStorage {
  const { inputs, claims, persistentVolumes } = context;
  const { volumeName = '', storageClassName } = claims.get(claim) ?? {};
  const volume = persistentVolumes.get(volumeName);
  const classes = {
    snapshotClass: inputs.snapshots?.classes?.find(it => it.name === className),
    storageClass: inputs.storageClasses.find(
      it => it.name === storageClassName,
    ),
  };
  const { snapshotClass, storageClass } = classes;
  const driver = snapshotClass?.driver ?? volume?.driver ?? '';
  const known = SNAPSHOT_DRIVERS.find(it => it.name.test(driver));
  const { unless, requires, isNotAtomic } = known ?? {};
  const matches = (
    { key, value }: { key: string; value: RegExp },
    from?: { parameters?: Record<string, string> },
  ) => value.test(from?.parameters?.[key] ?? '');
  if (requires && storageClass && !matches(requires, storageClass))
    return { survives: SURVIVES_NOTHING, whyUnusable: requires.otherwise };

  const isUnread =
    (unless && !classes[unless.of]) || (requires && !storageClass);
  const documented =
    unless && matches(unless, classes[unless.of]) ? unless : known;
  const stated =
    snapshotClass?.copyLocation ??
    (isUnread ? undefined : documented?.location);
  const location = stated === 'invalid' ? undefined : stated;
  const isPinned = volume && (isPinnedToHost(volume) || !!volume.singleCopy);
  const policy = snapshotClass?.deletionPolicy === 'Retain' ? 'yes' : 'no';
  return {
    survives: survivesAt(location, {
      isPinned,
      isStated: location && location === snapshotClass?.copyLocation,
      namespace: snapshotClass ? policy : 'unknown',
    }),
    node: isPinned ? pinnedNodes(context, volume)?.[0] : undefined,
    isNotAtomic,
    whyUnknown: whyUnknown(snapshotClass, location),
  };
}

function whyUnknown(
  found: { name: string; driver: string } | undefined,
  location: CopyLocation | undefined,
): string {
  if (!found)
    return 'The VolumeSnapshotClass of the snapshots is deleted or cannot be read, so it is unknown which losses they survive. Ask an administrator to run the setup check.';
  if (location === 'volume')
    return 'The snapshots are stored with their volume, which may be on one node.';
  return `It is unknown where ${found.driver} stores snapshots. Ask a cluster administrator to annotate VolumeSnapshotClass ${found.name} with ${ANNOTATION_COPY_LOCATION}: volume, node, storage or remote.`;
}
