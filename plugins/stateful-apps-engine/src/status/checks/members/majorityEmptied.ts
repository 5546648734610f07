import { listNames, wholeSeconds } from '../../../common';
import { acceptLossCommand } from '../../acceptedLoss';
import { evidence } from '../../evidence';
import { followsSurvivor, majorityLoss } from '../../members/majorityLoss';
import { operatorStep } from '../../nextStep';
import { AppCheck } from '../AppCheck';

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
