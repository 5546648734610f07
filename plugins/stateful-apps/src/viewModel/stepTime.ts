import { formatAge } from './formatAge';
import { StepModel } from '../model/step';
import { Translate } from '../translations/Translate';

/**
 * How long something still takes, or takes already, in words; empty where no
 * time is known.
 *
 * @param now - by the server's clock, in milliseconds.
 */
export function stepTime(
  { since, by }: Pick<StepModel, 'since' | 'by'>,
  now: number,
  t: Translate,
): string {
  if (by !== undefined && now < by) {
    return t('diagnosis.left', { age: formatAge(by - now + 999, t) });
  }
  if (since === undefined) return '';
  return t(by === undefined ? 'diagnosis.lasting' : 'diagnosis.overdue', {
    age: formatAge(now - since, t),
  });
}
