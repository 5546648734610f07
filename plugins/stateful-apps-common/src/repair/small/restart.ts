import { GuardResult, RepairStep } from '../../model';
import { shellCommand } from '../../shell';
import { forecastAllows, hasLeader, nobodyActs, refuse } from './guards';
import { SmallCase } from './SmallCase';
import { SmallAnswer } from './SmallPlan';
import {
  awaitWhole,
  changeSet,
  deletePods,
  handOver,
  warnOfElection,
} from './steps';

/** Followers first, the highest ordinal first; the leader last, so that there is one change of leaders only. */
function restartOrder({ context, servers }: SmallCase) {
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
function restartServers(subject: SmallCase): SmallAnswer {
  const order = restartOrder(subject);
  const results = order.map(({ ordinal }) =>
    forecastAllows(subject, { type: 'delete-pods', ordinals: [ordinal] }),
  );
  const worst = results.find(({ outcome }) => outcome !== 'pass') as
    | GuardResult
    | undefined;
  return {
    guards: [nobodyActs(subject), hasLeader(subject), worst ?? results[0]],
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
          ...handOver(subject, [ordinal]),
          deletePods([pod!]),
          awaitWhole(subject, { pod: other.name }),
        ];
      }),
  };
}

/** All pods are replaced, one after the other. @internal */
export function restart(subject: SmallCase): SmallAnswer {
  const { context, view } = subject;
  const { name, status } = context.set;
  if (!context.slots.some(({ role, pod }) => role === 'replica' && pod)) {
    return refuse('Applies', `${name} has no pods to replace.`);
  }
  if (view.kind === 'consul') return restartServers(subject);
  return {
    guards: [
      // GitOps tools ignore the restart annotation; an operator may remove it.
      nobodyActs(subject, context.set.owner ? 'set' : 'pods'),
      forecastAllows(subject, { type: 'roll-out' }),
    ],
    why: 'Each pod is replaced by another one of the same name, with its claims.',
    untouched: ['the claims, and all of the StatefulSet but one annotation'],
    steps: () => [
      changeSet(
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
      awaitWhole(subject),
    ],
  };
}
