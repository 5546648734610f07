import { RepairStep } from '../../model';
import { serverRequestCommand } from '../../shell/askServer';
import { RepairFacts } from '../facts/RepairFacts';

/** @internal */
export function awaitLeaderStep(
  { context: { set } }: Pick<RepairFacts, 'context'>,
  pod: string,
  expects: string,
  sentence = 'Wait for a leader.',
): RepairStep {
  const leader = serverRequestCommand(set, pod, 'status/leader');
  return {
    sentence,
    commands: [`until ${leader} | grep :; do sleep 2; done`],
    expects: `${expects} It takes about 12 s, and up to five minutes more where the container has ended often. After that stop waiting, and look at the log of ${pod}.`,
    action: { type: 'await', until: 'leader' },
  };
}
