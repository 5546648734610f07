import { listNames, MajorityLoss, wholeSeconds } from '../../common';
import { isLossAccepted } from '../acceptedLoss';
import { AppCheck } from '../checks/app/AppCheck';
import { evidence } from '../checks/check';
import { operatorStep } from '../checks/nextStep';
import { acceptLossCommand } from '../consul/checks/recreated';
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
function followsSurvivor(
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

/** The members can report a healthy cluster although they hold different data. */
export const checkMajorityEmptied: AppCheck = {
  modes: ['MajorityEmptied'],
  check({ context, members }) {
    const lost = majorityLoss(context);
    if (!lost) return undefined;
    const { set } = context;
    const nameOf = (ordinal: number) => `${set.name}-${ordinal}`;
    const emptied = listNames(lost.emptied.map(nameOf));
    const survivors = listNames(lost.survivors.map(it => nameOf(it.ordinal)));
    const [found, save] =
      lost.survivors.length > 0
        ? [
            `The members may differ. The old data is on ${survivors}.`,
            `Save the data of ${survivors} before anything replaces it. Then restore all members from that copy or a backup.`,
          ]
        : [
            'No member is known to have the old data.',
            'Restore all members from a backup.',
          ];
    return {
      state: 'needs-person',
      reason: 'MajorityEmptied',
      since: wholeSeconds(lost.at),
      sentence: `The data of ${emptied} was lost, so no majority kept it. ${found}`,
      next: followsSurvivor(lost, members)
        ? operatorStep(
            `Keep the data of ${survivors}, and get every member running. The emptied members then copy that data, and this status ends.`,
          )
        : operatorStep(
            `${save} After the restore, or to continue without one, accept the loss with this command.`,
            acceptLossCommand(set),
          ),
      evidence: lost.emptied
        .slice(0, 5)
        .map(ordinal =>
          evidence(`Pod/${nameOf(ordinal)}`, 'data volume', 'emptied', lost.at),
        ),
    };
  },
};
