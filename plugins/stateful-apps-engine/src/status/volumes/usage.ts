import { VolumeUsageFacts, VolumeView } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { timeSince } from '../contextQueries';

/** The limits of the kubernetes-mixin's alerts, so that both report the same volumes. */
const FULL_BELOW = 0.03;
const FILLING_BELOW = 0.15;
const HORIZON_SECONDS = 4 * 86_400;

/** Growth over a shorter time is projected only as far ahead as it was observed. */
const STEADY_SECONDS = 3_600;
const SHORTEST_FIT_SECONDS = 600;

/** The kubelet and Prometheus each add a minute or two to the age of a sample. */
const OUTDATED_MS = 600_000;

/** How long usage can still show the size before a resize: the kubelet and Prometheus each report it up to two minutes late. */
export const USAGE_LAG_MS = 4 * 60_000;

/** Drivers round sizes up, so only a much larger file system is another disk. */
const SHARED_DISK_FACTOR = 1.5;

/** The newest sample of a replica's volume. */
export function usageOf(
  { inputs }: AssessContext,
  { pod }: IdentitySlot,
  volume: string,
): VolumeUsageFacts | undefined {
  return inputs.usage.find(
    it => it.podUid === pod?.uid && it.volume === volume,
  );
}

export function isOutdated(
  context: AssessContext,
  { at }: VolumeUsageFacts,
): boolean {
  return (timeSince(context, at) ?? Infinity) > OUTDATED_MS;
}

/** A file system can reserve space, so less than the unused part may be available. */
export function availableBytesOf(usage: VolumeUsageFacts): number {
  const { availableBytes, capacityBytes, usedBytes } = usage;
  return availableBytes ?? Math.max(capacityBytes - usedBytes, 0);
}

/** Whether the volume has space, but can take no more files. */
export function isOutOfInodes(usage: VolumeUsageFacts): boolean {
  const { inodes = 0, inodesUsed = 0, capacityBytes } = usage;
  return (
    inodes - inodesUsed < FULL_BELOW * inodes &&
    availableBytesOf(usage) >= FULL_BELOW * capacityBytes
  );
}

function secondsUntilFull(usage: VolumeUsageFacts): number | undefined {
  const { bytesPerSecond = 0, observedSeconds = 0 } = usage.growth ?? {};
  if (bytesPerSecond <= 0 || observedSeconds < SHORTEST_FIT_SECONDS) {
    return undefined;
  }
  const seconds = availableBytesOf(usage) / bytesPerSecond;
  const horizon =
    observedSeconds < STEADY_SECONDS ? observedSeconds : HORIZON_SECONDS;
  return seconds <= horizon ? Math.round(seconds) : undefined;
}

function fillOf(
  { claims }: AssessContext,
  { claim }: VolumeView,
  usage: VolumeUsageFacts,
): Pick<VolumeView, 'usedPercent' | 'sharedDisk' | 'fill' | 'fullInSeconds'> {
  const { capacityBytes, usedBytes } = usage;
  if (!claim || capacityBytes === 0) return {};
  const size = Math.max(
    claim.actualBytes ?? Infinity,
    claim.requestedBytes ?? 0,
  );
  const sharedDisk = capacityBytes > SHARED_DISK_FACTOR * size;
  // A read-only volume is often full by design.
  const isReadOnly = claim.accessModes?.every(it => it === 'ReadOnlyMany');
  const isExcluded =
    claims.get(claim.name)?.labels.excluded_from_alerts === 'true';
  if (isReadOnly || isExcluded) return sharedDisk ? { sharedDisk } : {};
  const free = Math.min(availableBytesOf(usage) / capacityBytes, 1);
  const figures = {
    usedPercent: Math.round(100 * (1 - free)),
    ...(sharedDisk && { sharedDisk }),
  };
  if (usedBytes === 0) return figures;
  if (free < FULL_BELOW || isOutOfInodes(usage)) {
    return { ...figures, fill: 'full' };
  }
  const fullInSeconds =
    free < FILLING_BELOW ? secondsUntilFull(usage) : undefined;
  return fullInSeconds === undefined
    ? figures
    : { ...figures, fill: 'filling', fullInSeconds };
}

/**
 * The usage fields of a volume. An outdated sample counts as unknown, unless
 * the volume was full: losing the source must not end that status.
 */
export function usageView(
  context: AssessContext,
  slot: IdentitySlot,
  view: VolumeView,
): Partial<VolumeView> {
  const usage = usageOf(context, slot, view.name);
  // For a block device, the kubelet reports only the size, and zero for the rest.
  if (!usage || (usage.usedBytes === 0 && usage.availableBytes === 0))
    return {};
  const { usedBytes, capacityBytes, inodesUsed, inodes } = usage;
  const fill = fillOf(context, view, usage);
  if (fill.fill !== 'full' && isOutdated(context, usage)) return {};
  return {
    usedBytes,
    capacityBytes,
    ...(inodesUsed !== undefined && { inodesUsed }),
    ...(inodes !== undefined && { inodes }),
    ...fill,
  };
}

/** Whether a PVC is known to have so much space that it cannot count as filling. */
export function hasRoom({ usedPercent }: VolumeView): boolean {
  return usedPercent !== undefined && usedPercent < 100 * (1 - FILLING_BELOW);
}
