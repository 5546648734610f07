import { MajorityLoss } from '../../common';
import { isLossAccepted } from '../acceptedLoss';
import { AssessContext } from '../context';
import { MembersFinding } from './assessMembers';

/** The loss of a majority's data, until an operator accepts it. */
export function majorityLoss({
  inputs,
}: AssessContext): MajorityLoss | undefined {
  const lost = inputs.memberRecord?.lost;
  return lost && !isLossAccepted(lost, inputs) ? lost : undefined;
}

/** Whether the emptied members can only follow a survivor. */
export function followsSurvivor(
  lost: MajorityLoss,
  members?: MembersFinding,
): boolean {
  const reports = members?.states.flatMap(it => it.report ?? []) ?? [];
  return (
    lost.survivors.length > 0 &&
    reports.length > 0 &&
    reports.every(it => it.defersToData)
  );
}

/** Whether the emptied members have copied a survivor's data. `VolumeLost` still reports what only they had. */
export function hasResynced(
  lost: MajorityLoss,
  members?: MembersFinding,
): boolean {
  return (
    followsSurvivor(lost, members) &&
    members!.states.every(
      ({ isAvailable, report }) =>
        isAvailable &&
        report?.serving &&
        !report.problems.some(it => it.effect),
    )
  );
}
