import { ANNOTATION_ACCEPTED_LOSS } from '../../annotations';
import { AppInputs, RaftRecord } from '../../model';
import { wholeSeconds } from '../wholeSeconds';

/** Whether somebody has said on the StatefulSet that the loss is known. @internal */
export function isLossAccepted(
  { at }: Pick<NonNullable<RaftRecord['lost']>, 'at'>,
  { statefulSet }: Pick<AppInputs, 'statefulSet'>,
): boolean {
  const accepted = statefulSet.annotations[ANNOTATION_ACCEPTED_LOSS];
  // Whoever types the command tells no fractions.
  const lostAt = Date.parse(wholeSeconds(at));
  return accepted !== undefined && Date.parse(accepted) >= lostAt;
}
