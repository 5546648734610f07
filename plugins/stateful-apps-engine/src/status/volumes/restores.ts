import {
  AppInputs,
  ClaimFacts,
  originOfClaim,
  parseAsideClaim,
  RecordedRestore,
  SNAPSHOT_KEYS,
  VolumeSnapshotFacts,
} from '../../common';

const REMEMBERED = 20;
const MARK = /^(\d{1,9})\.(\d{1,10})(\.all)?(\.undo)?(\.emptied)?$/;

/**
 * What a restore writes on each PVC that it fills or sets aside. It is a label,
 * so a restore by the plan's commands leaves it too.
 */
export interface RestoreMark extends Pick<
  RecordedRestore,
  'sequence' | 'dataAt' | 'isWhole'
> {
  /** Set if it went back to the data from before an earlier restore. */
  isUndo?: boolean;
  /** Set on a replaced volume whose replica got no restored one. */
  isEmptied?: boolean;
}

export function restoreLabel(mark: RestoreMark): Record<string, string> {
  const value = [
    `${mark.sequence}.${mark.dataAt}`,
    mark.isWhole && 'all',
    mark.isUndo && 'undo',
    mark.isEmptied && 'emptied',
  ];
  return { [SNAPSHOT_KEYS.restore]: value.filter(Boolean).join('.') };
}

export function restoreMarkOf({
  labels,
}: Pick<ClaimFacts, 'labels'>): RestoreMark | undefined {
  const [, sequence, dataAt, all, undo, emptied] =
    MARK.exec(labels[SNAPSHOT_KEYS.restore] ?? '') ?? [];
  if (!sequence) return undefined;
  return {
    sequence: Number(sequence),
    dataAt: Number(dataAt),
    isWhole: Boolean(all),
    isUndo: Boolean(undo),
    isEmptied: Boolean(emptied),
  };
}

export const unixSeconds = (at = ''): number =>
  Math.floor(Date.parse(at) / 1000) || 0;

export const isSameRestore = (a: RestoreMark, b?: RestoreMark): boolean =>
  a.sequence === b?.sequence && a.dataAt === b.dataAt;

/** The remembered restores and those that the PVCs show, newest first. */
export function knownRestores({
  claims,
  claimRecord,
}: Pick<AppInputs, 'claims' | 'claimRecord'>): RecordedRestore[] {
  let known = [...(claimRecord?.restores ?? [])];
  for (const claim of claims) {
    const mark = restoreMarkOf(claim);
    if (!mark) continue;
    const before = known.find(it => isSameRestore(it, mark));
    // A rescue creates a PVC again, which is no later restore.
    if (before?.claims.includes(claim.name)) continue;
    const { sequence, dataAt, isWhole } = mark;
    known = [
      ...known.filter(it => it !== before),
      {
        ...{ sequence, dataAt, isWhole },
        at: Math.max(before?.at ?? 0, unixSeconds(claim.creationTimestamp)),
        claims: [...(before?.claims ?? []), claim.name],
      },
    ];
  }
  return known
    .sort((a, b) => b.at - a.at || b.sequence - a.sequence)
    .slice(0, REMEMBERED);
}

/** Whether a snapshot has data that a restore has replaced, and that no undo has brought back. */
export function isSuperseded(
  restores: readonly RecordedRestore[],
  { claim = '', takenAt }: VolumeSnapshotFacts,
): boolean {
  const taken = unixSeconds(takenAt);
  // The present data descends from what the app had until this time.
  let until = Infinity;
  for (const { at, dataAt, isWhole, claims } of restores) {
    if (at > until || !(isWhole || claims.map(originOfClaim).includes(claim)))
      continue;
    if (taken >= at) break;
    until = dataAt;
  }
  return taken > until;
}

/** When a restore last set a PVC of this name aside, and left its replica to start empty. */
export function emptiedByRestoreAt(
  { claims }: AppInputs,
  name: string,
): string | undefined {
  return claims
    .filter(it => restoreMarkOf(it)?.isEmptied)
    .filter(it => parseAsideClaim(it.name)?.claim === name)
    .map(it => it.creationTimestamp)
    .sort()
    .at(-1);
}
