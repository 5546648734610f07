import { DataSpan, RecordedClaim } from '../../common';

/** A record of this release, which names its data. */
export type VolumeLineage = RecordedClaim & {
  spans: DataSpan[];
  expected: string;
};

export const presentOf = ({ spans }: VolumeLineage): DataSpan => spans.at(-1)!;

/** Whether the replica lacks the data that it should have, or may. */
export const isOpen = (lineage: VolumeLineage): boolean =>
  presentOf(lineage).data !== lineage.expected;

/** The present data becomes the expected one. */
export const accepted = (lineage: VolumeLineage): VolumeLineage => ({
  ...lineage,
  expected: presentOf(lineage).data,
  loss: { state: 'ended' },
});

/** Gives the present data another name, or confirms its own. */
export const named = (lineage: VolumeLineage, data: string): VolumeLineage => ({
  ...lineage,
  spans: lineage.spans.map(it =>
    it.data === presentOf(lineage).data
      ? { ...it, data, isAsked: undefined }
      : it,
  ),
});

/** The volume has the expected data after all, so the earlier copies still count. */
export const regained = (lineage: VolumeLineage): VolumeLineage =>
  accepted(named(lineage, lineage.expected));

/**
 * The name of the data that a copy holds. `undefined` if it cannot be placed.
 *
 * @param claimUid - The PVC that it was taken from, if the copy says so.
 */
export function dataAt(
  { spans }: VolumeLineage,
  takenAt = '',
  claimUid?: string,
): string | undefined {
  const hasBegun = ({ from }: DataSpan) =>
    !from || Date.parse(from) <= Date.parse(takenAt);
  const own = spans.filter(it => claimUid && it.claimUid === claimUid);
  if (own.length > 0) return (own.findLast(hasBegun) ?? own[0]).data;
  const found = spans.findLast(hasBegun);
  // A PVC that was never seen is not the one that was recorded for that time.
  return claimUid && found?.from ? undefined : found?.data;
}

export const dataOfSnapshot = (
  lineage: VolumeLineage,
  { takenAt, auto }: { takenAt?: string; auto?: { claimUid: string } },
): string | undefined => dataAt(lineage, takenAt, auto?.claimUid);
