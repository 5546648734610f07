import { RepairStep } from '../../model';
import { serverRequestCommand } from '../../shell/askServer';
import { RepairFacts } from '../facts/RepairFacts';

/** @internal */
export function awaitVotersStep(
  { context: { set } }: RepairFacts,
  pod: string,
): RepairStep {
  const peers = serverRequestCommand(set, pod, 'status/peers');
  return {
    sentence: 'Watch the others join.',
    commands: [
      `until [ "$(${peers} | grep -o '"[^"]*"' | wc -l)" -ge ${set.replicas} ]; do sleep 2; done`,
    ],
    expects: `${set.replicas} servers are in raft. They catch up, vote some 10 s later, and the board is healthy.`,
    action: { type: 'await', until: 'voters' },
  };
}
