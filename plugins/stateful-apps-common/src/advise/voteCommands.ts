import { execCommand } from '../shell/execIn';
import { quote, shellCommand } from '../lib/shell';
import { AdviceCase } from './AdviceCase';
import { podNameArguments } from './podWords';

const LIST_PEERS = 'consul operator raft list-peers';

/**
 * Whether the server of the pod `$1` votes where it is now, and no server of before
 * does in its place. One that has its data again is listed at its former
 * address until the leader takes it in.
 */
function votes({ set, voters }: AdviceCase, directory: string): string {
  const nodeId = quote(`${directory}/node-id`);
  const script = [
    `peers=$(${LIST_PEERS})`,
    `echo "$peers" | grep -q "$(cat ${nodeId}) .*[[ ]\${1:?}[]:].* true "`,
    `[ "$(echo "$peers" | grep -c " true ")" -eq ${voters} ]`,
  ].join(' && ');
  const address = shellCommand`$(kubectl -n ${set.namespace} get pod $1 -o jsonpath={.status.podIP})`;
  return execCommand(set, '$1', `sh -c ${quote(script)} - "${address}"`);
}

/**
 * The lines by which Consul's servers are asked from within whether they vote.
 * The first defines the shell function `votes POD`, the second `all_vote`,
 * which fails with a sentence, and the last one calls that. Other apps have none.
 *
 * @param directory - where the data lie.
 * @internal
 */
export function voterCheckCommands(
  subject: AdviceCase,
  directory: string,
): string[] {
  if (subject.kind !== 'consul') return [];
  const refuse =
    'echo "No server may go now: $each does not vote, or raft has other voters than these pods." >&2; return 1';
  return [
    `votes() { ${votes(subject, directory)}; }`,
    `all_vote() { for each in ${podNameArguments(
      subject,
    )}; do if ! votes $each; then ${refuse}; fi; done; }`,
    'all_vote',
  ];
}
