import { groupBy, namedClaims, ToolCopy } from '../../common';
import { AssessContext } from '../context';
import { lineagesOf } from './claimRecord';
import { Loss } from './findLosses';

/** A lost PVC. Another app can have had its name, so a copy must have one of its UIDs or be from its time. @internal */
export interface LostClaim {
  name: string;
  /** The PVCs that had the lost data, and those of its name that had other data. */
  uids: readonly string[];
  otherUids?: readonly string[];
  since?: string;
  until: string;
  /** Unset if its storage is known to have no CSI driver. */
  mayBeCsi: boolean;
  /** Its replica's pod. Absent if the pod template names the PVC. */
  pod?: string;
  /** Set if a PVC has this name now: its UID, and the pods that mount it. */
  present?: { uid: string; pods: string[] };
}

/** @internal */
export interface FoundCopy {
  claim: LostClaim;
  copy: ToolCopy;
  /** Unset if only its name and its time match. */
  isProven: boolean;
}

/** For each lost PVC, the newest copy of its data, grouped by backup. @internal */
export function findToolCopies(
  copies: readonly ToolCopy[],
  lost: readonly LostClaim[],
  now: number,
): FoundCopy[][] {
  const timeOf = (it: ToolCopy) => Date.parse(it.takenAt);
  const kept = copies
    .filter(it => !(Date.parse(it.expiresAt ?? '') <= now))
    .sort((a, b) => timeOf(b) - timeOf(a));
  const found = lost.flatMap(claim => {
    const { name, uids, otherUids = [], since = '', until } = claim;
    const earlier = kept.filter(it => timeOf(it) <= Date.parse(until));
    const proven = earlier.find(
      it => it.claim && uids.includes(it.claim.uid) && it.claim.name === name,
    );
    // Another cluster can have a PVC of this name, and share the bucket.
    const likely = earlier.find(
      it =>
        timeOf(it) >= Date.parse(since) &&
        (it.claim
          ? !proven &&
            it.claim.name === name &&
            !otherUids.includes(it.claim.uid)
          : it.method === 'dump' || claim.mayBeCsi),
    );
    const [copy] = earlier.filter(it => it === proven || it === likely);
    return copy ? { claim, copy, isProven: copy === proven } : [];
  });
  return groupBy(found, it => it.copy.backup.uid);
}

/** Other tools' backups with the data of an app's open losses. */
export function toolCopiesOfLosses(
  context: AssessContext,
  losses: readonly Loss[],
): FoundCopy[][] {
  const { inputs, set, now } = context;
  if (!inputs.toolCopies || losses.length === 0) return [];
  const lost = losses.map(
    ({ name, ordinal, since, formerCreatedAt, claim }): LostClaim => {
      const { spans = [], expected } = lineagesOf(context).get(name) ?? {};
      const uidsOf = (hasData: boolean) =>
        spans.flatMap(it =>
          (it.data === expected) === hasData ? (it.claimUid ?? []) : [],
        );
      const volume = context.persistentVolumes.get(claim?.volumeName ?? '');
      const pods = inputs.pods.filter(pod =>
        pod.volumes.some(it => it.claimName === name),
      );
      return {
        name,
        uids: uidsOf(true),
        otherUids: uidsOf(false),
        mayBeCsi: !volume || Boolean(volume.driver),
        since:
          spans.find(it => it.data === expected)?.from ??
          formerCreatedAt ??
          set.creationTimestamp,
        until: since ?? inputs.now,
        ...(!namedClaims(set).includes(name) && {
          pod: `${set.name}-${ordinal}`,
        }),
        present: claim && { uid: claim.uid, pods: pods.map(it => it.name) },
      };
    },
  );
  const { dumpAt } = losses.find(it => it.dumpAt) ?? {};
  const copies = inputs.toolCopies.map(it =>
    it.method === 'dump' && dumpAt ? { ...it, takenAt: dumpAt } : it,
  );
  return findToolCopies(copies, lost, now);
}
