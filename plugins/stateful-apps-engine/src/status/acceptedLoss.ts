import {
  annotateCommand,
  ANNOTATION_ACCEPTED_LOSS,
  AppInputs,
  RecordedLoss,
  StatefulSetFacts,
  wholeSeconds,
} from '../common';

type Facts = Pick<AppInputs, 'statefulSet' | 'now'>;

/** How far an operator's clock may be ahead. */
const SKEW_MS = 60_000;

/** How far the annotation is in the future. `NaN` without a valid one. */
function leadOf({ statefulSet, now }: Facts): number {
  const accepted = statefulSet.annotations[ANNOTATION_ACCEPTED_LOSS] ?? '';
  return Date.parse(accepted) - Date.parse(now);
}

/** Whether the StatefulSet's annotation accepts this loss. */
export function isLossAccepted(
  { at, earlierAcceptance }: RecordedLoss,
  facts: Facts,
): boolean {
  const accepted = facts.statefulSet.annotations[ANNOTATION_ACCEPTED_LOSS];
  return (
    accepted !== earlierAcceptance &&
    leadOf(facts) <= SKEW_MS &&
    // The annotation has whole seconds, so compare at that precision.
    Date.parse(accepted) >= Date.parse(wholeSeconds(at))
  );
}

/** Marks a new loss with an annotation that is dated ahead, which would cover the loss once that time has come. */
export function withEarlierAcceptance<T extends RecordedLoss>(
  loss: T,
  facts: Facts,
): T {
  const accepted = facts.statefulSet.annotations[ANNOTATION_ACCEPTED_LOSS];
  return leadOf(facts) > 0 ? { ...loss, earlierAcceptance: accepted } : loss;
}

/** Says that the annotation is ignored, if it is. */
export function describeFutureAcceptance(facts: Facts): string[] {
  return leadOf(facts) > SKEW_MS
    ? [
        `Annotation ${ANNOTATION_ACCEPTED_LOSS} is ignored, because its time is in the future. Remove it, or set the present time in UTC.`,
      ]
    : [];
}

/**
 * Each backend replica saw the loss at a different time, but all before the
 * operator runs this command.
 */
export function acceptLossCommand(set: StatefulSetFacts): string {
  return annotateCommand(
    set,
    `${ANNOTATION_ACCEPTED_LOSS}=$(date -u +%Y-%m-%dT%H:%M:%SZ)`,
  );
}
