import { OpenLoss, wholeSeconds } from '../../common';
import { AssessContext } from '../context';
import { alarmingLosses, Loss, mayBeCopied } from './findLosses';
import { majorityLoss } from '../members/majorityLoss';
import { describeLosses } from './describeLosses';

export const newestOf = (losses: readonly Loss[]): string =>
  wholeSeconds(
    losses
      .map(it => it.at)
      .sort()
      .at(-1)!,
  );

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
