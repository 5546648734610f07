import { NextStep } from '@stateful-apps/backstage-plugin-common';
import { visibleSentence } from '../viewModel/visibleSentence';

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
