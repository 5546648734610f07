import {
  operationOf,
  RepairRun,
  RepairStep,
  shellCommand,
  StatefulSetFacts,
} from '../../../common';
import { IdentitySlot } from '../../../status/context';
import { isReady } from '../../../status/identityState';
import { roleRank } from '../../../status/replication/roles';
import { OperationCase } from '../../facts/OperationCase';
import { SharedCheck } from '../../judge/judgePlan';
import { isUp } from '../../judge/Round';
import { patchCommand, pauseRolloutsPatch } from '../../steps/writes/requests';
import { transferLeadershipSteps } from './leadershipTransfer';
import { awaitHealthyStep, deletePodsStep } from './steps';
import { setStrategySteps, usualStrategy } from './storageSteps';

/** Whether a run changes the pod template and then replaces the pods itself. @internal */
export function isPaced({ request, plan }: RepairRun): boolean {
  return (
    operationOf(request).transitions === 'paced' ||
    plan.steps.some(
      ({ action }) =>
        (action?.type === 'change-set' && action.isPaced) ||
        (action?.type === 'set-strategy' && action.saved),
    )
  );
}

/** The replicas whose pods do not have this revision. */
export function outdatedSlots(
  { context }: OperationCase,
  revision = context.set.status.updateRevision,
): IdentitySlot[] {
  return context.slots.filter(
    ({ role, pod }) =>
      role === 'replica' &&
      pod &&
      !pod.deletionTimestamp &&
      pod.revision !== revision,
  );
}

/** The replicas that can stop at no cost. */
export function downSlots(
  subject: OperationCase,
  slots: readonly IdentitySlot[],
): IdentitySlot[] {
  return slots.filter(slot => !isReady(slot.pod!) && !isUp(subject, slot));
}

/**
 * Replaces pods one at a time, each after the app has recovered. Unhealthy pods
 * go first and the leader last, so leadership changes only once.
 *
 * `isUpdate`: the pods get a new template. `isOneByOne`: not even pods that are
 * down stop together.
 */
export function replaceInTurn(
  subject: OperationCase,
  slots: readonly IdentitySlot[],
  { isUpdate = false, isOneByOne = false } = {},
): RepairStep[] {
  const { context, servers, members } = subject;
  const rank = (slot: IdentitySlot) => {
    const member = members?.states.find(it => it.slot.ordinal === slot.ordinal);
    const isLeader =
      member?.report?.role === 'leader' ||
      servers.some(it => it.isLeader && it.ordinal === slot.ordinal);
    const isBehind = member?.report?.problems.some(
      it => it.effect === 'catching-up',
    );
    if (isBehind && !isLeader) return 0;
    return (
      Number(member?.isAvailable ?? isUp(subject, slot)) +
      Number(isLeader) +
      (isUp(subject, slot) ? roleRank(context, slot) : 0)
    );
  };
  // Pods that are down may need each other to become ready, so they go together.
  // In a mere restart, the members of a quorum are judged one by one.
  const down =
    isUpdate || !subject.view.quorum ? downSlots(subject, slots) : [];
  const order = slots
    .filter(it => !down.includes(it))
    .reverse()
    .sort((a, b) => rank(a) - rank(b));
  const first = isOneByOne ? down.map(it => [it]) : [down];
  const turns = [...first, ...order.map(it => [it])].filter(
    it => it.length > 0,
  );
  return turns.flatMap((turn, index) => {
    const other = [turns.at(index === 0 ? -1 : 0)![0], ...context.slots].find(
      it => !turn.includes(it),
    );
    // Only the new server's own answer shows that its template works.
    const wait = awaitHealthyStep(subject, {
      pod: (isUpdate ? turn[0] : other)?.name,
    });
    const updated = turn.map(({ name }) => name);
    const awaitOwn = (condition = 'condition=Ready') =>
      shellCommand`until kubectl -n ${context.set.namespace} wait ${`--for=${condition}`} pod ${updated}; do sleep 2; done`;
    if (isUpdate && wait.action?.type === 'await') {
      wait.action.updated = updated;
      // `rollout status` fails under `OnDelete`.
      if (subject.consul) wait.commands.shift();
      else wait.commands[0] = awaitOwn();
    }
    const except = first
      .slice(index + 1)
      .flat()
      .map(({ name }) => name);
    if (except.length > 0 && wait.action?.type === 'await') {
      wait.action.except = except;
      // With `OrderedReady`, the next pod is not recreated until this one is ready.
      const [state, condition] =
        context.set.podManagementPolicy === 'Parallel'
          ? ['running', 'jsonpath={.status.phase}=Running']
          : ['ready', 'condition=Ready'];
      wait.sentence = `Wait until ${turn[0].name} is ${state}.`;
      wait.commands[0] = awaitOwn(condition);
      wait.expects = `The new pod is ${state}. Other pods are still down.`;
    }
    // No command of kubectl waits for `minReadySeconds`.
    if (!subject.consul && context.set.minReadySeconds > 0)
      wait.commands.push(`sleep ${context.set.minReadySeconds}`);
    return [
      ...transferLeadershipSteps(
        subject,
        turn.map(({ ordinal }) => ordinal),
      ),
      deletePodsStep(turn.map(({ pod }) => pod!)),
      wait,
    ];
  });
}

/** Keeps Kubernetes from replacing pods, unless the app always has `OnDelete`. */
export function pauseSteps(set: StatefulSetFacts): RepairStep[] {
  const saved = usualStrategy(set);
  const pause: RepairStep = {
    sentence:
      'Set the update strategy OnDelete, so that Kubernetes replaces no pod on its own.',
    commands: [
      patchCommand(pauseRolloutsPatch(set.name, saved), set.namespace),
    ],
    expects: 'No pod restarts.',
    action: { type: 'set-strategy', strategy: { type: 'OnDelete' }, saved },
  };
  return saved.type === 'OnDelete' ? [] : [pause];
}

/**
 * Changes the pod template and replaces the pods. Kubernetes' own rollout
 * continues once a pod is ready, ignores the leader, and waits for broken pods.
 *
 * @param change - The steps that change the template, if it has to change.
 */
export function pacedRollout(
  subject: OperationCase,
  change: RepairStep[],
  slots: readonly IdentitySlot[],
): RepairStep[] {
  const { set } = subject.context;
  const paced = change.map((step): RepairStep =>
    step.action?.type === 'change-set'
      ? {
          ...step,
          expects: 'No pod restarts.',
          action: { ...step.action, isPaced: true },
        }
      : step,
  );
  return [
    ...pauseSteps(set),
    ...paced,
    ...(slots.length > 0
      ? replaceInTurn(subject, slots, { isUpdate: true })
      : [awaitHealthyStep(subject)]),
    ...setStrategySteps(set),
  ];
}

/**
 * The checks for these steps. If they first give broken pods a new template, the
 * present state says nothing about the quorum and the PDBs afterwards. Each later
 * pod gets those checks just before it stops.
 */
export function checksFor(
  subject: OperationCase,
  steps: readonly RepairStep[],
  checks: readonly SharedCheck[],
): readonly SharedCheck[] {
  const [updated = []] = steps.flatMap(({ action }) =>
    action?.type === 'await' && action.until !== 'leader'
      ? [action.updated]
      : [],
  );
  const first = subject.context.slots.filter(it => updated.includes(it.name));
  if (downSlots(subject, first).length === 0) return checks;
  return checks.map(it =>
    ['QuorumKept', 'DisruptionAllowed'].includes(it.guard)
      ? { ...it, check: (app, rounds) => it.check(app, rounds.slice(0, 1)) }
      : it,
  );
}
