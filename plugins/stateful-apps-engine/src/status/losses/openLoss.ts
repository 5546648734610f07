import { annotateCommand, OpenLoss, quote, wholeSeconds } from '../../common';
import { AssessContext } from '../context';
import { majorityLoss } from '../members/majorityLoss';
import { describeLosses } from './describeLosses';
import { alarmingLosses, Loss, mayBeCopied } from './findLosses';
import { answerAnnotation } from './settleLoss';

const SHOWN = 3;

const timesOf = (losses: readonly Loss[]) =>
  losses.map(it => wholeSeconds(it.at)).sort();

export const newestOf = (losses: readonly Loss[]): string =>
  timesOf(losses).at(-1)!;

/** The losses that are known, which outrank the questions. */
export const knownLosses = (losses: readonly Loss[]): Loss[] =>
  losses.filter(it => !it.question);

function ask(context: AssessContext, losses: Loss[]): OpenLoss['question'] {
  const { set } = context;
  const changes = [...new Set(losses.map(it => it.question!))];
  const [yes, no] = [true, false].map(hasData =>
    annotateCommand(
      set,
      quote(answerAnnotation(set, changes, hasData).join('=')),
    ),
  );
  const more = losses.length - SHOWN;
  const text = [
    ...losses.slice(0, SHOWN).map(it => it.change),
    ...(more > 0 ? [`${more} more volumes have changed.`] : []),
    `That was at ${newestOf(losses)}.`,
    losses.length > 1 ? 'Do they have their data?' : 'Does it have its data?',
  ].join(' ');
  return { text, changes, mayBeCopied: mayBeCopied(context), yes, no };
}

/** The loss that an owner can accept, or the question to answer, whatever fault outranks it in the status. */
export function openLossOf(context: AssessContext): OpenLoss | undefined {
  const recorded = context.inputs.raft?.lost ?? majorityLoss(context);
  if (recorded) return { at: wholeSeconds(recorded.at) };
  const all = alarmingLosses(context);
  if (all.length === 0) return undefined;
  const losses = knownLosses(all);
  const asked = all.filter(it => it.question);
  const isCovered = mayBeCopied(context);
  if (asked.length > 0 && (losses.length === 0 || isCovered))
    return { at: newestOf(asked), question: ask(context, asked) };
  const at = newestOf(losses);
  if (isCovered) {
    const { sentence, remedy } = describeLosses(context, losses);
    return { at, warning: `${sentence} ${remedy}` };
  }
  const [earlierAt] = losses.map(it => wholeSeconds(it.since ?? at)).sort();
  return earlierAt < at ? { at, earlierAt } : { at };
}

/** Whether a loss is open whose data no other replica can have. */
export function hasLostData(context: AssessContext): boolean {
  const loss = openLossOf(context);
  return loss !== undefined && !loss.warning && !loss.question;
}
