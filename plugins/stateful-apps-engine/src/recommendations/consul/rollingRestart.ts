import {
  execCommand,
  patchSpecCommand,
  quote,
  shellCommand,
} from '../../common';
import { assessConsul } from '../../status/consul/assessConsul';
import { missingAccess } from '../../status/consul/serverView';
import { AdviceCase, PatchPlan } from '../AdviceCheck';
import { podNameArguments } from '../replicaHelpers';

const LIST_PEERS = 'consul operator raft list-peers';

/**
 * Shell test that pod `$1` is a voter at its current IP, with no stale peer
 * left. A server that kept its data is listed at its old address until the
 * leader updates it.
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
 * Shell lines that check the voters from inside the pods. They define
 * `votes POD` and `all_vote`, which fails with a message, and then call
 * `all_vote`. Empty for apps other than Consul.
 *
 * @param directory - Consul's data directory.
 */
export function voterCheckCommands(
  subject: AdviceCase,
  directory: string,
): string[] {
  if (subject.kind !== 'consul') return [];
  const refuse =
    'echo "Cannot delete a server now: $each is not a voter, or Raft has voters other than these pods." >&2; return 1';
  return [
    `votes() { ${votes(subject, directory)}; }`,
    `all_vote() { for each in ${podNameArguments(subject)}; do if ! votes $each; then ${refuse}; fi; done; }`,
    'all_vote',
  ];
}

/**
 * A command that deletes the pods one at a time and waits for each to return.
 * It starts at the lowest ordinal, because the controller recreates no pod
 * after one that does not match its PVC templates. A Consul server is deleted
 * only while all are voters, so `voterCheckCommands` must run first.
 */
export function replacePodsCommand(subject: AdviceCase): string {
  const kubectl = shellCommand`kubectl -n ${subject.set.namespace}`;
  const pods = podNameArguments(subject);
  const inTurn = (isBack: string) =>
    `for pod in ${pods}; do ${kubectl} delete pod $pod || exit; until ${isBack}; do sleep 2; done; done`;
  // The other servers may learn a server's new address after it does.
  return subject.kind === 'consul'
    ? `(all_vote && ${inTurn('votes $pod && all_vote')})`
    : `(${inTurn(`${kubectl} wait --for=condition=Ready pod/$pod`)})`;
}

/** Whether the patch replaces pods without changing their number. */
function changesPods({ type, object, body }: PatchPlan): boolean {
  if (object.kind !== 'StatefulSet') return false;
  if (type !== 'json') return true;
  const operations = body() as Array<{ path: string }>;
  const changes = (field: string) =>
    operations.some(({ path }) => path.startsWith(field));
  // An added server becomes a voter too, so the current count would never
  // match.
  return changes('/spec/template/') && !changes('/spec/replicas');
}

/**
 * Requires an answer from every server, because a silent one may be the last
 * with data.
 */
function hasNeverFormed({ context }: AdviceCase): boolean {
  const { raft, pods } = context.inputs;
  const { empty, views } = assessConsul(context);
  return !raft && empty && views.length === pods.length;
}

/**
 * Wraps the patch commands so that each Consul server is replaced only after
 * the previous one is a voter. A plain rollout continues as soon as a pod is
 * ready, before it is a voter. That loses quorum temporarily, or for longer if
 * a server fails meanwhile.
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
  // Without access, the voters cannot be listed from inside the pods.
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
