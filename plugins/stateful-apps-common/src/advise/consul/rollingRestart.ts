import { assessConsul } from '../../assess/consul/assessConsul';
import { missingAccess } from '../../assess/consul/serverView';
import {
  execCommand,
  patchSpecCommand,
  quote,
  shellCommand,
} from '../../lib/shell';
import { AdviceCase, PatchPlan } from '../AdviceCheck';
import { podNameArguments } from '../replicaHelpers';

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

/** Whether Kubernetes replaces pods once this is applied, and makes no more of them. */
function changesPods({ type, object, body }: PatchPlan): boolean {
  if (object.kind !== 'StatefulSet') return false;
  if (type !== 'json') return true;
  const operations = body() as Array<{ path: string }>;
  const changes = (field: string) =>
    operations.some(({ path }) => path.startsWith(field));
  // One more server votes as well: the count of now would never be met.
  return changes('/spec/template/') && !changes('/spec/replicas');
}

/** A server that does not answer may be the last one with data. */
function hasNeverFormed({ context }: AdviceCase): boolean {
  const { raft, pods } = context.inputs;
  const { empty, views } = assessConsul(context);
  return !raft && empty && views.length === pods.length;
}

/**
 * The commands that apply a patch, among others that have Consul's servers
 * replaced each once the one before votes. Kubernetes goes on as soon as a pod
 * is ready, which is before the others have taken its server in: the quorum
 * would be lost for a while, and more than that if a server fails meanwhile.
 *
 * @internal
 */
export function rollingRestartCommands(
  subject: AdviceCase,
  patch: PatchPlan,
  commands: string[],
): string[] {
  const { kind, set, consul } = subject;
  const { data } = set.app;
  const isRolledOut = set.updateStrategy !== 'OnDelete' && set.partition === 0;
  if (kind !== 'consul' || set.replicas < 2 || !data) return commands;
  if (patch.remakes || !isRolledOut || !changesPods(patch)) return commands;
  // Its servers could not be asked from within whether they vote.
  if (missingAccess(set, consul?.env).length > 0) return commands;
  // A cluster that has not formed has no votes to wait for, and no data to lose.
  if (hasNeverFormed(subject)) return commands;
  // Read replicas never vote, and their restart does not affect the quorum.
  if (subject.voters === subject.outside.length) return commands;
  const limit = set.maxUnavailable;
  const maxUnavailable = limit?.endsWith('%') ? limit : Number(limit);
  const update = (updateStrategy: object) =>
    patchSpecCommand(set, { updateStrategy });
  return [
    ...voterCheckCommands(subject, data.path),
    update({ type: 'OnDelete', rollingUpdate: null }),
    ...commands,
    `${replacePodsCommand(subject)} && ${update({
      type: 'RollingUpdate',
      ...(limit && { rollingUpdate: { maxUnavailable } }),
    })}`,
  ];
}
