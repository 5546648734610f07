import { VolumeView } from '../common';
import { AssessContext, IdentitySlot } from '../status/context';
import { volumeViews } from '../status/volumes/volumeViews';
import { isTiedToNode } from './placement';
import { joinNames } from './wording';

/** The scheduler knows nothing of a hostPath, unless a PersistentVolume gives it a node affinity. */
function isUnpinnedHostPath(
  { claims, persistentVolumes }: AssessContext,
  { source, claim }: VolumeView,
): boolean {
  if (!claim) return source === 'hostPath';
  const volume = persistentVolumes.get(
    claims.get(claim.name)?.volumeName ?? '',
  );
  return (
    volume?.source === 'hostPath' &&
    !volume.pinnedToNodes &&
    !volume.nodeSelectorTerms
  );
}

/** The data volumes that stay on a replica's node, although its next pod may start on another. */
export function hostPathsLeftBy(
  context: AssessContext,
  slot: IdentitySlot,
): VolumeView[] {
  const { app, initVolumes } = context.set;
  const volumes = volumeViews(context, slot)
    .filter(
      it =>
        it.holdsData &&
        (it.singleCopy === 'lost-on-move' || isUnpinnedHostPath(context, it)),
    )
    // An init container writes such pages on any node.
    .filter(
      it => it.claim || app.kind !== 'web' || !initVolumes?.includes(it.name),
    );
  return volumes.length === 0 || isTiedToNode(context, slot) ? [] : volumes;
}

/** Warns that the next pods of these replicas may not find their data. */
export function describeHostPaths(
  context: AssessContext,
  slots: readonly IdentitySlot[],
): string | undefined {
  const places = slots
    .filter(it => it.pod?.nodeName && hostPathsLeftBy(context, it).length > 0)
    .map(({ name, pod }) => `${name} (on ${pod?.nodeName})`);
  if (places.length === 0) return undefined;
  const data = `The data of ${joinNames([...new Set(places)])}`;
  return slots.some(it => hostPathsLeftBy(context, it)[0]?.singleCopy)
    ? `${data} is on a local disk. A new pod may start on another node, with an empty volume, and the driver then deletes that data.`
    : `${data} is on a hostPath. A new pod may start on another node, without that data.`;
}
