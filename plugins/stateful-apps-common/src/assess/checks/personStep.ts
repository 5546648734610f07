import { NextStep } from '../../model';

/** What a person has to do; it waits for that, however long it takes. @internal */
export function operatorStep(sentence: string, command?: string): NextStep {
  return command === undefined ? { sentence } : { sentence, command };
}
