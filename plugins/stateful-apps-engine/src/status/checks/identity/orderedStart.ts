import {
  listFirst,
  NextStep,
  PodFacts,
  quote,
  recreateCommand,
  shellCommand,
  StatefulSetFacts,
} from '../../../common';
import { AssessContext } from '../../context';
import { timeSince } from '../../contextQueries';
import { isReady } from '../../identityState';
import { operatorStep } from '../../nextStep';
import { adviseRecreation } from '../../source/adviseRecreation';
import { appearsToVote } from '../../workload';
import { IdentityCase, IdentityVerdict } from '../IdentityCheck';

/** A member that starts alone is usually ready within this time. */
const START_MS = 60_000;

/** The warning before all pods of a quorum stop. */
export function orderedStartWarning(set: StatefulSetFacts): string | undefined {
  return set.podManagementPolicy === 'OrderedReady'
    ? `With podManagementPolicy OrderedReady, no other pod starts until ${set.name}-${set.startOrdinal} is ready. If it waits for its peers, the app stays down until you ${
        set.owner
          ? "start them by the operator's own procedure"
          : 'run the commands that its status then shows'
      }.`
    : undefined;
}

/**
 * The policy is immutable, so the StatefulSet is recreated twice around its pods.
 * It gets its policy and field managers back even if the pods do not appear.
 */
function startTogetherCommand(set: StatefulSetFacts): string {
  const { name, namespace, replicas } = set;
  const on = (verb: string) =>
    shellCommand`kubectl -n ${namespace} ${verb} statefulset ${name}`;
  const [ordered, parallel] = [`${name}-ordered.yaml`, `${name}-parallel.yaml`];
  return [
    `managers=$(${on('get')} --show-managed-fields -o 'jsonpath={.metadata.managedFields}')`,
    `${on('get')} -o yaml > ${quote(ordered)}`,
    shellCommand`kubectl patch --local -f ${ordered} -p ${'{"spec":{"podManagementPolicy":"Parallel"}}'} -o yaml > ${parallel}`,
    recreateCommand('StatefulSet', parallel, set),
    `{ ${on('wait')} '--for=jsonpath={.status.replicas}=${replicas}' --timeout=2m || true; }`,
    recreateCommand('StatefulSet', ordered, set),
    `${on('patch')} --type=merge -p "metadata: {managedFields: $managers}"`,
  ].join(' && ');
}

function startTogetherStep(context: AssessContext, pod: PodFacts): NextStep {
  const { sentence, isLeftToOperator, protect } = adviseRecreation(
    context,
    'The command recreates the StatefulSet with that policy, and then as it was. It keeps the pods and PVCs. Pause any GitOps sync first.',
  );
  return operatorStep(
    `If the log of ${pod.name} shows that it waits for its peers, they must start together, with podManagementPolicy Parallel. ${sentence}`,
    isLeftToOperator
      ? undefined
      : [protect, startTogetherCommand(context.set)]
          .filter(Boolean)
          .join(' && '),
  );
}

/** A member that crashes waits for nothing, although it is unready between two crashes. */
function isWaiting(
  context: AssessContext,
  { containers }: PodFacts,
  { reason }: IdentityVerdict,
): boolean {
  const hasStayedUp = containers.every(
    ({ init, ready, state, startedAt }) =>
      init ||
      ready ||
      (state === 'running' &&
        (timeSince(context, startedAt) ?? START_MS) >= START_MS),
  );
  return reason === 'KilledByProbe' || (reason === 'NotReady' && hasStayedUp);
}

/** Names the deadlock in which a member waits for peers that `OrderedReady` creates only after it. */
export function withOrderedStart(
  { context, slot: { pod } }: IdentityCase,
  verdict: IdentityVerdict,
): IdentityVerdict {
  const { set, slots } = context;
  if (
    set.podManagementPolicy !== 'OrderedReady' ||
    !appearsToVote(set) ||
    pod?.phase !== 'Running' ||
    isReady(pod) ||
    !isWaiting(context, pod, verdict) ||
    (timeSince(context, pod.startTime ?? pod.creationTimestamp) ?? 0) < START_MS
  )
    return verdict;
  const absent = slots.filter(it => it.role === 'replica' && !it.pod);
  if (absent.length < set.replicas / 2) return verdict;
  return {
    ...verdict,
    awaitsPeers: true,
    sentence: `${verdict.sentence} It may be waiting for a majority, but OrderedReady creates ${listFirst(absent.map(it => it.name))} only once it is ready.`,
    next: startTogetherStep(context, pod),
  };
}
