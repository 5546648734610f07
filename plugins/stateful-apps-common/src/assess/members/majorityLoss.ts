import { listNames, wholeSeconds } from '../../lib/format';
import { MajorityLoss } from '../../model';
import { AppCheck } from '../checks/app/AppCheck';
import { evidence } from '../checks/check';
import { operatorStep } from '../checks/nextStep';
import { acceptLossCommand } from '../consul/checks/recreated';
import { isLossAccepted } from '../acceptedLoss';
import { AssessContext } from '../context';

/** The loss of a majority's data, until an operator accepts it. */
export function majorityLoss({
  inputs,
}: AssessContext): MajorityLoss | undefined {
  const lost = inputs.memberRecord?.lost;
  return lost && !isLossAccepted(lost, inputs) ? lost : undefined;
}

/** The members can report a healthy cluster although they hold different data. */
export const checkMajorityEmptied: AppCheck = {
  modes: ['MajorityEmptied'],
  check({ context }) {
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
      next: operatorStep(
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
