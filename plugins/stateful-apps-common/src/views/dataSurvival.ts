import { listNames } from '../lib/format';
import { IdentityView, Survival, VolumeView } from '../model';

/** Least durable first. Unknown ranks low. */
const WORST_FIRST: Survival[] = [
  'dies-with-container',
  'dies-with-pod',
  'unknown',
  'dies-with-node',
  'survives-pod',
];

/** The volumes that hold a replica's data or, if none is known to, those that may. */
export function dataVolumesOf({
  volumes,
}: Pick<IdentityView, 'volumes'>): VolumeView[] {
  const holding = volumes.filter(volume => volume.holdsData);
  return holding.length > 0
    ? holding
    : volumes.filter(
        it => it.content !== 'scratch' && it.survival !== 'not-data',
      );
}

/**
 * The lowest durability of the replicas' data. It is at best unknown if an
 * ephemeral volume may hold a part of it.
 */
export function dataSurvival(
  identities: ReadonlyArray<Pick<IdentityView, 'volumes'>>,
): Survival {
  const found = new Set(
    identities.flatMap(dataVolumesOf).map(it => it.survival),
  );
  if (
    identities.some(({ volumes }) =>
      volumes.some(it => it.content === 'maybe-data'),
    )
  )
    found.add('unknown');
  return WORST_FIRST.find(survival => found.has(survival)) ?? 'not-data';
}

/** Whether the next pod of a replica is known to get all of its data. Only a pinned volume brings it to the right node. */
export function outlivesItsPod(identity: IdentityView): boolean {
  return (
    ['survives-pod', 'dies-with-node'].includes(dataSurvival([identity])) &&
    dataVolumesOf(identity).every(
      ({ claim, survival, singleCopy = 'lost-on-move' }) =>
        (!claim || (claim.phase === 'Bound' && !claim.deletionAt)) &&
        (survival !== 'dies-with-node' ||
          claim?.pinnedTo?.length ||
          singleCopy !== 'lost-on-move'),
    )
  );
}

/** Whether a replica's data has one copy, on a node that is not known. A pod that waits to attach it can be on another. */
export function hasUnlocatedData(
  identity: Pick<IdentityView, 'volumes'>,
): boolean {
  const onNodes = dataVolumesOf(identity).filter(
    it => it.survival === 'dies-with-node',
  );
  return (
    onNodes.length > 0 &&
    onNodes.every(it => it.singleCopy && it.singleCopy !== 'lost-on-move')
  );
}

/** Whether a new pod starts without this volume's files, although no PVC is deleted. */
export function isClearedWithPod({ source, survival }: VolumeView): boolean {
  return (
    source !== 'persistentVolumeClaim' &&
    (survival === 'dies-with-pod' || survival === 'dies-with-container')
  );
}

/** Such as `emptyDirs tmp and logs`. */
export function nameVolumes(volumes: readonly VolumeView[]): string {
  const groups = [...new Set(volumes.map(it => it.source))].map(source => {
    const alike = volumes.filter(it => it.source === source);
    const [{ mountPath }] = alike;
    if (source === 'container')
      return mountPath ? `${mountPath} in the container` : 'the container';
    const names = [...new Set(alike.map(it => it.name))];
    return `${source === 'emptyDir' ? source : `${source} volume`}${names.length > 1 ? 's' : ''} ${listNames(names)}`;
  });
  return listNames(groups);
}
