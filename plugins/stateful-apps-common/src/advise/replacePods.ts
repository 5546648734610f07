import { shellCommand } from '../lib/shell';
import { AdviceCase } from './AdviceCase';
import { podNameArguments } from './podWords';

/**
 * The line that deletes the pods of a StatefulSet one after another, each once
 * the one before is back. The lowest ordinal goes first: a StatefulSet makes no
 * pod anew behind one that it cannot bring into line with its claims. No server
 * of Consul goes unless all vote, as the quorum may rest on it: `voteCommands`
 * have to come before.
 *
 * @internal
 */
export function replacePodsCommand(subject: AdviceCase): string {
  const kubectl = shellCommand`kubectl -n ${subject.set.namespace}`;
  const pods = podNameArguments(subject);
  const inTurn = (isBack: string) =>
    `for pod in ${pods}; do ${kubectl} delete pod $pod || exit; until ${isBack}; do sleep 2; done; done`;
  // The others may know a server at its new address later than it does itself.
  return subject.kind === 'consul'
    ? `(all_vote && ${inTurn('votes $pod && all_vote')})`
    : `(${inTurn(`${kubectl} wait --for=condition=Ready pod/$pod`)})`;
}
