import { NextStep } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';
import { formatAge } from './format';
import { visibleSentence } from './text';

/** What is expected next; instants are of the server's clock, in milliseconds. */
export interface StepModel {
  sentence: string;
  /** Where it can be watched. */
  link?: string;
  command?: string;
  since?: number;
  by?: number;
}

/** What is expected next, as it is shown. */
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
