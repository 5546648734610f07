import { OpenLoss, wholeSeconds } from '../../../common';
import { acceptLossCommand } from '../../consul/checks/recreated';
import { AssessContext } from '../../context';
import { majorityLoss } from '../../members/majorityLoss';
import { describeLosses } from '../../volumes/describeLosses';
import { alarmingLosses, Loss, mayBeCopied } from '../../volumes/findLosses';
import { AppCheck } from './AppCheck';

const newestOf = (losses: readonly Loss[]): string =>
  wholeSeconds(
    losses
      .map(it => it.at)
      .sort()
      .at(-1)!,
  );

/** The pods of an app are ready without its data too. */
export const checkVolumeLost: AppCheck = {
  modes: ['VolumeLost'],
  check({ context }) {
    const losses = alarmingLosses(context);
    if (losses.length === 0 || mayBeCopied(context)) return undefined;
    const { sentence, remedy, evidence, requests } = describeLosses(
      context,
      losses,
    );
    return {
      state: 'needs-person',
      reason: 'VolumeLost',
      ...(losses.every(it => it.claim) && { since: newestOf(losses) }),
      sentence: `Data is lost. ${sentence}`,
      next: {
        sentence: remedy,
        command: acceptLossCommand(context.set),
        ...(requests && { requests }),
      },
      evidence,
    };
  },
};

/** The loss that an owner can accept, whatever fault outranks it in the status. */
export function openLossOf(context: AssessContext): OpenLoss | undefined {
  const recorded = context.inputs.raft?.lost ?? majorityLoss(context);
  if (recorded) return { at: wholeSeconds(recorded.at) };
  const losses = alarmingLosses(context);
  if (losses.length === 0) return undefined;
  const at = newestOf(losses);
  if (!mayBeCopied(context)) return { at };
  const { sentence, remedy } = describeLosses(context, losses);
  return { at, warning: `${sentence} ${remedy}` };
}

/** Whether a loss is open whose data no other replica can have. */
export function hasLostData(context: AssessContext): boolean {
  const loss = openLossOf(context);
  return loss !== undefined && !loss.warning;
}
