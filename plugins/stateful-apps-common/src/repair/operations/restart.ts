import { GuardResult, RepairStep } from '../../model';
import { shellCommand } from '../../lib/shell';
import { forecastAllowsGuard } from './guards';
import { hasLeaderGuard } from '../small/guards/hasLeader';
import { noOtherActorGuard } from '../small/guards/nobodyActs';
import { failedGuard } from '../small/guards/refuse';
import { OperationCase } from '../small/SmallCase';
import { OperationResult } from '../small/SmallPlan';
import { awaitHealthyStep } from './steps';
import { changeSetStep } from '../small/steps/changeSet';
import { deletePodsStep } from '../small/steps/deletePods';
import { transferLeadershipSteps, warnOfElection } from './leadershipTransfer';

/** Followers first, the highest ordinal first; the leader last, so that there is one change of leaders only. */
function restartOrder({ context, servers }: OperationCase) {
  const leader = servers.find(({ isLeader }) => isLeader);
  return context.slots
    .filter(({ role, pod }) => role === 'replica' && pod)
    .reverse()
    .sort(
      (a, b) =>
        Number(a.ordinal === leader?.ordinal) -
        Number(b.ordinal === leader?.ordinal),
    );
}

/**
 * A roll-out replaces the next server as soon as one is ready, whether it votes
 * or not, and so may lose the quorum. Here each votes before the next one goes.
 */
function restartServers(subject: OperationCase): OperationResult {
  const order = restartOrder(subject);
  const results = order.map(({ ordinal }) =>
    forecastAllowsGuard(subject, { type: 'delete-pods', ordinals: [ordinal] }),
  );
  const worst = results.find(({ outcome }) => outcome !== 'pass') as
    | GuardResult
    | undefined;
  return {
    guards: [
      noOtherActorGuard(subject),
      hasLeaderGuard(subject),
      worst ?? results[0],
    ],
    why: warnOfElection(
      subject,
      order.map(({ ordinal }) => ordinal),
      'Each server is replaced and votes again before the next one goes.',
    ),
    untouched: ['the StatefulSet and its claims'],
    steps: () =>
      order.flatMap(({ ordinal, pod }, index): RepairStep[] => {
        const other = order[index === 0 ? order.length - 1 : 0];
        return [
          ...transferLeadershipSteps(subject, [ordinal]),
          deletePodsStep([pod!]),
          awaitHealthyStep(subject, { pod: other.name }),
        ];
      }),
  };
}

/** All pods are replaced, one after the other. @internal */
export function planRestart(subject: OperationCase): OperationResult {
  const { context, view } = subject;
  const { name, status } = context.set;
  if (!context.slots.some(({ role, pod }) => role === 'replica' && pod)) {
    return failedGuard('Applies', `${name} has no pods to replace.`);
  }
  if (view.kind === 'consul') return restartServers(subject);
  return {
    guards: [
      // GitOps tools ignore the restart annotation; an operator may remove it.
      noOtherActorGuard(subject, context.set.owner ? 'set' : 'pods'),
      forecastAllowsGuard(subject, { type: 'roll-out' }),
    ],
    why: 'Each pod is replaced by another one of the same name, with its claims.',
    untouched: ['the claims, and all of the StatefulSet but one annotation'],
    steps: () => [
      changeSetStep(
        subject,
        {
          restartedAt: context.inputs.now,
          from: status.updateRevision ?? '',
        },
        {
          sentence: `Restart ${name}.`,
          command: shellCommand`rollout restart statefulset/${name}`,
          expects: 'Its pods are replaced, the highest ordinal first.',
        },
      ),
      awaitHealthyStep(subject),
    ],
  };
}
