import { AssessContext, IdentitySlot } from '../context';
import { isLive, serverContainer } from '../contextQueries';
import { claimNames } from '../losses/copies';
import { startedEmpty } from '../volumes/lostData';
import { volumeViews } from '../volumes/volumeViews';

/** What holds a member's data. */
export interface MemberStorage {
  /** Changes whenever the storage is replaced. */
  id: string;
  /** Absent if it came with data, as a restored volume does. */
  emptyAt?: string;
}

/** `missing`: the storage is gone, and its successor does not exist yet. `undefined`: unknown. */
export type FoundStorage = MemberStorage | 'missing' | undefined;

function claimStorage(context: AssessContext, names: string[]): FoundStorage {
  if (names.length === 0 || !isLive(context, 'persistentvolumeclaims'))
    return undefined;
  const claims = names.flatMap(name => context.claims.get(name) ?? []);
  if (claims.filter(it => it.volumeName).length < names.length)
    return 'missing';
  const emptied = claims.filter(it => startedEmpty(context, it));
  return {
    id: claims.map(it => it.uid).join(' '),
    emptyAt: emptied
      .map(it => it.creationTimestamp)
      .sort()
      .at(-1),
  };
}

/** The storage of a replica's member. If its data directory is unknown, all of its PVCs count. */
export function storageOf(
  context: AssessContext,
  slot: IdentitySlot,
): FoundStorage {
  const { pod } = slot;
  const volumes = volumeViews(context, slot);
  const data = volumes.find(it => it.holdsData);
  if (!data || (data.source === 'container' && data.survival === 'unknown'))
    return claimStorage(context, claimNames(context, slot, volumes));
  if (data.survival === 'dies-with-container') {
    const container = serverContainer(context, slot);
    return pod && container?.state === 'running'
      ? {
          id: `${pod.uid} ${container.restartCount}`,
          emptyAt: container.startedAt,
        }
      : 'missing';
  }
  if (data.survival === 'dies-with-pod')
    return pod ? { id: pod.uid, emptyAt: pod.creationTimestamp } : 'missing';
  if (data.source === 'hostPath')
    return pod?.nodeName
      ? { id: pod.nodeName, emptyAt: pod.creationTimestamp }
      : undefined;
  return claimStorage(context, claimNames(context, slot, [data]));
}
