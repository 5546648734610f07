import { NextStep } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';
import { formatAge } from './format';
import { visibleSentence } from './text';

/** The steps of a recovery share about a minute, so one that overruns its own part is not late yet. */
const PATIENCE_MS = 60_000;

/** The next step. Times are in milliseconds on the backend's clock. */
export interface StepModel {
  sentence: string;
  command?: string;
  since?: number;
  by?: number;
}

/** Prepares the next step for display. */
export function stepModel(next: NextStep | undefined): StepModel | undefined {
  if (!next) return undefined;
  const { sentence, command, since, by } = next;
  return {
    sentence: visibleSentence(sentence),
    command,
    since: since === undefined ? undefined : Date.parse(since),
    by: by === undefined ? undefined : Date.parse(by),
  };
}

/**
 * The remaining or elapsed time of a step. Empty if no time is known.
 *
 * @param now - Milliseconds on the backend's clock.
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
  const isLate = by !== undefined && now - since >= PATIENCE_MS;
  return t(isLate ? 'diagnosis.overdue' : 'diagnosis.lasting', {
    age: formatAge(now - since, t),
  });
}
