import { AssessContext } from '../../assess/context/AssessContext';
import { PodTermination } from './Ending';

/**
 * The pods of the set that are there no more, the latest first. With
 * `OrderedReady` one may go without a successor for as long as another is not
 * ready.
 *
 * @internal
 */
export function podTerminationsOf({
  inputs,
  slots,
}: AssessContext): PodTermination[] {
  const missing = slots.flatMap(({ ordinal, pod }) => {
    const from = inputs.incarnations?.[ordinal];
    return from && !pod
      ? [{ ordinal, at: from.goneAt ?? inputs.now, from }]
      : [];
  });
  return [...missing, ...[...inputs.history].reverse()];
}
