import { groupBy, namedClaims, ToolCopy } from '../../common';
import { AssessContext } from '../context';
import { Loss, replacements } from './findLosses';

/** A lost PVC. Another app can have had its name, so a copy must have one of its UIDs or be from its time. @internal */
export interface LostClaim {
  name: string;
  uids: readonly string[];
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
}

/** For each lost PVC, the newest copy of its data, grouped by backup. @internal */
export function findToolCopies(
  copies: readonly ToolCopy[],
  lost: readonly LostClaim[],
  now: number,
): FoundCopy[][] {
  const timeOf = (it: ToolCopy) => Date.parse(it.takenAt);
  const kept = copies
    .filter(it => Date.parse(it.expiresAt ?? '') > now)
    .sort((a, b) => timeOf(b) - timeOf(a));
  const found = lost.flatMap(claim => {
    const { name, uids, since = '', until, present } = claim;
    const isOfItsTime = (it: ToolCopy) => timeOf(it) >= Date.parse(since);
    const hasData = (it: ToolCopy) =>
      it.claim
        ? it.claim.name === name &&
          (uids.includes(it.claim.uid) ||
            (it.claim.uid !== present?.uid && isOfItsTime(it)))
        : claim.mayBeCsi && isOfItsTime(it);
    const copy = kept.find(
      it => timeOf(it) <= Date.parse(until) && hasData(it),
    );
    return copy ? { claim, copy } : [];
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
  const lost = losses.map(({ name, ordinal, at, claim }): LostClaim => {
    const former = inputs.replacedClaims?.find(it => it.uid === claim?.uid);
    const volume = context.persistentVolumes.get(claim?.volumeName ?? '');
    const pods = inputs.pods.filter(pod =>
      pod.volumes.some(it => it.claimName === name),
    );
    return {
      name,
      uids: [
        former?.formerUid ?? '',
        ...replacements(context, ordinal).flatMap(it =>
          Object.values(it.from.claimUids),
        ),
      ],
      mayBeCsi: !volume || Boolean(volume.driver),
      since: former?.formerCreatedAt ?? set.creationTimestamp,
      until: claim ? at : inputs.now,
      ...(!namedClaims(set).includes(name) && {
        pod: `${set.name}-${ordinal}`,
      }),
      present: claim && { uid: claim.uid, pods: pods.map(it => it.name) },
    };
  });
  return findToolCopies(inputs.toolCopies, lost, now);
}
