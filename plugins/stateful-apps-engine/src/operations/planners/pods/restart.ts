import { GuardResult, shellCommand } from '../../../common';
import { IdentitySlot } from '../../../status/context';
import { isReady } from '../../../status/identityState';
import { roleRank } from '../../../status/replication/roles';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { activeSource, missingPause } from '../../facts/sourcePause';
import {
  hasLeaderGuard,
  noOtherActorGuard,
} from '../../judge/prechecks/commonGuards';
import { hasLeftPartition } from '../../steps/writes/setChanges';
import {
  transferLeadershipSteps,
  warnOfElection,
} from '../shared/leadershipTransfer';
import { pacedRollout, replaceInTurn } from '../shared/pacedRollout';
import {
  awaitHealthyStep,
  changeSetStep,
  deletePodsStep,
} from '../shared/steps';
import { isStrategyBorrowed, setStrategySteps } from '../shared/storageSteps';
import { podToReplace } from '../shared/targets';

/**
 * Deletes one pod to restart it. A leader transfers leadership first.
 */
function planRestartPod(
  subject: OperationCase,
  ordinal: number,
): OperationResult {
  const pod = podToReplace(subject, ordinal);
  if ('guard' in pod) return pod;
  const { name } = pod;
  return {
    guards: [
      noOtherActorGuard(subject),
      ...(subject.consul ? [hasLeaderGuard(subject)] : []),
    ],
    why: warnOfElection(
      subject,
      [ordinal],
      `Pod ${name} is deleted and recreated with the same name and PVCs.`,
    ),
    untouched: ['the StatefulSet and its PVCs', 'all other pods'],
    steps: () => {
      const other = subject.servers.find(it => it.ordinal !== ordinal);
      return [
        ...transferLeadershipSteps(subject, [ordinal]),
        deletePodsStep([pod]),
        awaitHealthyStep(subject, { pod: other?.name }),
      ];
    },
  };
}

/** Why the plugin paces a restart itself. `undefined` if a rolling update does. */
function whyPaced(
  subject: OperationCase,
  isOneByOne: boolean,
): string | undefined {
  const {
    context: { set, slots },
    consul,
    members,
  } = subject;
  // A rolling update continues once a pod is ready, even if it is not a voter yet.
  if (consul)
    return warnOfElection(
      subject,
      slots.map(({ ordinal }) => ordinal),
      'Each server is replaced, and is a voter again before the next pod is deleted.',
    );
  if (members) {
    return members.quorum.voters === 1
      ? 'The app has one voter, so it is down while that pod restarts.'
      : 'Each member is replaced, and has caught up before the next pod is deleted. The leader is last, and writes may pause when it stops.';
  }
  if (slots.length > 1 && slots.some(it => roleRank(subject.context, it) > 0))
    return 'Each pod is replaced in turn, once all others are ready. The primary is last, so its role moves only once.';
  if (hasLeftPartition(set))
    return 'Each pod is replaced in turn, and the partition that an earlier operation left is then removed.';
  return set.updateStrategy === 'OnDelete'
    ? `The update strategy is OnDelete, so each pod is deleted in turn, once all others are ready.${
        !isOneByOne &&
        slots.filter(({ pod }) => pod && !isReady(pod)).length > 1
          ? ' The pods that are not ready go first, together.'
          : ''
      }`
    : undefined;
}

/** An operator may be replacing an unready pod itself. An outdated pod means a rollout or a partition here, and both refuse the restart. */
function missingOperatorPause(subject: OperationCase): GuardResult | undefined {
  const { context, source } = subject;
  const unsettled = context.slots.find(
    ({ pod }) => !pod || pod.deletionTimestamp || !isReady(pod),
  );
  const refusal = source?.tool === 'Operator' && missingPause(context);
  return unsettled && refusal
    ? {
        ...refusal,
        sentence: `${unsettled.name} is not ready, so the operator of ${source.name} may replace pods too. Wait until it is ready. Or pause the operator for this resource only, and confirm that with the command.`,
      }
    : undefined;
}

/** An operator can roll its own pods, which no rollout status shows. */
function operatorWarning({ context, source }: OperationCase): string {
  const { updateRevision } = context.set.status;
  const isUnsettled = context.slots.some(
    ({ pod }) =>
      !pod ||
      pod.deletionTimestamp ||
      !isReady(pod) ||
      pod.revision !== updateRevision,
  );
  return isUnsettled && source?.tool === 'Operator' && missingPause(context)
    ? ` Some pods are outdated or not ready, so the operator of ${source.name} may be replacing pods too. If it is, let it finish or pause it first.`
    : '';
}

/** Stands in for a rolling restart. A source can revert its annotation, which starts a second rollout without prechecks. */
function restartBesideSource(
  subject: OperationCase,
  slots: readonly IdentitySlot[],
): OperationResult {
  const { partition } = subject.context.set;
  if (partition > 0)
    return failedGuard(
      'QuorumKept',
      `Partition ${partition} keeps some pods at their current revision until you lower it. To keep the partition, restart single pods from their menus.`,
    );
  const alone = noOtherActorGuard(subject);
  return {
    guards: [
      (alone.outcome === 'pass' && missingOperatorPause(subject)) || alone,
    ],
    why: 'Each pod is replaced in turn, with the same name and PVCs. The StatefulSet does not change, so its source has nothing to revert.',
    untouched: ['the StatefulSet and its PVCs'],
    allowsSeveralBudgets: true,
    steps: () => replaceInTurn(subject, slots, { isOneByOne: true }),
  };
}

/** Replaces all pods, one at a time. */
function planRestart(subject: OperationCase): OperationResult {
  const { context, consul } = subject;
  const { name, status } = context.set;
  const slots = context.slots.filter(
    ({ role, pod }) => role === 'replica' && pod,
  );
  if (slots.length === 0) {
    return failedGuard('Applies', `${name} has no pods to replace.`);
  }
  const source = activeSource(context.set);
  const isOneByOne = source?.tool === 'Operator';
  const why = whyPaced(subject, isOneByOne);
  if (why) {
    // All pods get the newest template, which finishes an interrupted operation.
    const resume =
      isStrategyBorrowed(context.set) &&
      (context.set.updateStrategy === 'OnDelete' ||
        hasLeftPartition(context.set) ||
        context.set.partition === 0)
        ? setStrategySteps(context.set)
        : [];
    return {
      guards: [
        noOtherActorGuard(subject),
        ...(consul ? [hasLeaderGuard(subject)] : []),
      ],
      why: why + operatorWarning(subject),
      allowsSeveralBudgets: source && !hasLeftPartition(context.set),
      untouched: [
        resume.length > 0
          ? 'the pod template and the PVCs'
          : 'the StatefulSet and its PVCs',
      ],
      steps: () =>
        hasLeftPartition(context.set)
          ? pacedRollout(subject, [], slots)
          : [...replaceInTurn(subject, slots, { isOneByOne }), ...resume],
    };
  }
  if (source) return restartBesideSource(subject, slots);
  return {
    guards: [noOtherActorGuard(subject)],
    why: 'Each pod is deleted and recreated with the same name and PVCs.',
    untouched: ['the PVCs, and the StatefulSet except for one annotation'],
    steps: () => [
      changeSetStep(
        subject,
        {
          restartedAt: context.inputs.now,
          from: status.updateRevision ?? '',
        },
        {
          sentence: `Replace all pods of ${name} in a rolling restart.`,
          command: shellCommand`rollout restart statefulset/${name}`,
          expects: 'The pods are replaced, highest ordinal first.',
        },
      ),
      awaitHealthyStep(subject),
    ],
  };
}

export const restartPodPlanner = definePlanner('restart-pod', {
  needs: [],
  activity: 'Restarting a pod',
  plan: (subject, { ordinal }) => planRestartPod(subject, ordinal),
  result: ({ ref }, { ordinal }) => `Replaced pod ${ref.name}-${ordinal}.`,
});

export const restartPlanner = definePlanner('restart', {
  needs: [],
  activity: 'Restarting all pods',
  plan: planRestart,
  result: () => 'The rolling restart has finished.',
});
