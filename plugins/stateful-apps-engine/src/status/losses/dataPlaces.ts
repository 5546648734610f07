import { ClaimFacts, DataPlace, parseAsideClaim, PodFacts } from '../../common';
import { AssessContext } from '../context';
import { isLive } from '../contextQueries';
import { claimedDirectory } from '../volumes/dataLocation';
import { startedEmpty } from '../volumes/lostData';
import { replicaOfClaim } from '../volumes/snapshots';

/** A volume of a replica, as the watches show it now. */
export interface Sighting {
  /** The PVC, or `hostPathName`. */
  name: string;
  ordinal: number;
  place: DataPlace;
  claim?: ClaimFacts;
  pod?: PodFacts;
}

/** The name under which a replica's `hostPath` is recorded. It ends in the ordinal, like a PVC's. */
export const hostPathName = (volume: string, pod: string): string =>
  `${volume}/${pod}`;

const isEqualOrUnknown = <T>(a?: T, b?: T) =>
  a === undefined || b === undefined || a === b;

export function isSameVolume(a: DataPlace, b: DataPlace): boolean {
  return a.volumeName && b.volumeName
    ? a.volumeName === b.volumeName &&
        isEqualOrUnknown(a.volumeUid, b.volumeUid)
    : a.claimUid === b.claimUid;
}

/** The earlier and the new path, if they differ. An added or a removed mount beside the others moves nothing. */
export function movedPath(
  a: DataPlace,
  b: DataPlace,
): [string, string] | undefined {
  if (!isEqualOrUnknown(a.directory, b.directory))
    return [`/${a.directory}`, `/${b.directory}`];
  const isKept = a.paths?.some(it => b.paths?.includes(it) ?? true) ?? true;
  return isKept ? undefined : [`/${a.paths![0]}`, `/${b.paths![0]}`];
}

export const isSamePlace = (a: DataPlace, b: DataPlace): boolean =>
  isSameVolume(a, b) && !movedPath(a, b) && isEqualOrUnknown(a.node, b.node);

/** Only the template names the data directory, so it says nothing about a pod of another revision. */
function directoryOn(
  { set }: AssessContext,
  pod: PodFacts,
  claim: string,
): string | undefined {
  const { container, dataDirectories: [path] = [] } = set.workload?.image ?? {};
  const data =
    set.app.data ?? (container && path ? { container, path } : undefined);
  const isCurrent =
    pod.revision === set.status.updateRevision &&
    set.generation === set.status.observedGeneration;
  const found = data && isCurrent ? claimedDirectory(pod, data) : undefined;
  return found?.claim === claim ? found.path : undefined;
}

function pathsOf(pod: PodFacts, volume: string): Pick<DataPlace, 'paths'> {
  const paths = pod.mounts
    .filter(it => it.volume === volume && !it.readOnly)
    .map(it => (it.subPath ?? '').split('/').filter(Boolean).join('/'));
  return paths.length > 0 ? { paths: [...new Set(paths)].sort() } : {};
}

/** A pod shows where its replica reads once it has a node, and until it is told to stop. */
function placedPod({ slots }: AssessContext, ordinal: number) {
  const pod = slots.find(it => it.ordinal === ordinal)?.pod;
  return pod?.nodeName && !pod.deletionTimestamp ? pod : undefined;
}

function sightClaim(context: AssessContext, claim: ClaimFacts): Sighting[] {
  const { name, uid: claimUid, volumeName = '' } = claim;
  const volume = context.persistentVolumes.get(volumeName);
  const mayArrive =
    context.freshness.get('persistentvolumes')?.state !== 'forbidden';
  if (!volume && mayArrive && !startedEmpty(context, claim)) return [];
  const ordinal = replicaOfClaim(context.set, name);
  const pod = placedPod(context, ordinal);
  const mounted = pod?.volumes.find(it => it.claimName === name);
  const directory = mounted && directoryOn(context, pod!, name);
  const followsPod = volume?.source === 'hostPath' && !volume.pinnedToNodes;
  const place = {
    claimUid,
    volumeName,
    ...(volume && { volumeUid: volume.uid }),
    ...(mounted && pathsOf(pod!, mounted.name)),
    ...(directory !== undefined && { directory }),
    ...(mounted && followsPod && { node: pod!.nodeName }),
  };
  return [{ name, ordinal, place, claim, pod }];
}

/** The volumes that are known now. A watch that is not live, or a PersistentVolume that has not arrived, shows nothing. */
export function sightings(context: AssessContext): Sighting[] {
  const claims = isLive(context, 'persistentvolumeclaims')
    ? context.inputs.claims
        .filter(it => it.phase === 'Bound' && !parseAsideClaim(it.name))
        .flatMap(it => sightClaim(context, it))
    : [];
  const hostPaths = context.slots.flatMap(({ ordinal }) => {
    const pod = placedPod(context, ordinal);
    return (pod?.volumes ?? [])
      .filter(it => it.source === 'hostPath')
      .map(({ name }) => ({
        name: hostPathName(name, pod!.name),
        ordinal,
        place: { node: pod!.nodeName },
        pod,
      }));
  });
  return [...claims, ...hostPaths];
}
