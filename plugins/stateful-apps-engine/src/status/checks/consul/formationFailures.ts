import { ConsulFinding } from '../../consul/assessConsul';
import {
  diagnoseIsolation,
  failsToForm,
  findConflict,
  hasHadTimeToJoin,
  isIsolated,
  JoinCause,
  selfFact,
} from '../../consul/joinFailures';
import { outsideJoins } from '../../consul/joinTargets';
import { expectedVoters, outsideServers } from '../../consul/outsideServers';
import { ServerView } from '../../consul/serverView';
import { AssessContext } from '../../context';
import { seenSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { isReady } from '../../identityState';
import { logsCommand, operatorStep } from '../../nextStep';
import {
  adviseRecreation,
  RECREATE_AROUND_PODS,
} from '../../source/adviseRecreation';
import { AppCheck } from '../AppCheck';

function serversSeen({ probe }: ServerView): number {
  const alive = probe.members?.filter(
    it => it.role === 'server' && it.status === 'alive',
  );
  return alive?.length ?? 0;
}

function wrongExpect(
  context: AssessContext,
  consul: ConsulFinding,
): JoinCause | undefined {
  const { views } = consul;
  if (!views.every(({ probe }) => probe.config && !probe.config.isReadReplica))
    return undefined;
  const expects = views.map(({ probe }) => probe.config?.bootstrapExpect);
  const values = [...new Set(expects)].filter(it => it !== undefined);
  const outside = outsideServers(context, consul);
  const found = {
    fix: `Set -bootstrap-expect=${expectedVoters(context, outside)} on every server.`,
    evidence: views
      .slice(0, 3)
      .map((view, i) =>
        selfFact(view, 'bootstrap-expect', expects[i] ?? 'not set'),
      ),
  };
  if (values.length > 1) {
    const sentence = `The servers disagree on bootstrap-expect (${values.join(', ')}).`;
    return { sentence, ...found };
  }
  // Servers that are meant to join an existing cluster must not bootstrap their own.
  const isAddition =
    outside.length > 0 ||
    (outsideJoins(context).length > 0 && views.every(isIsolated));
  if (
    values.length > 0 ||
    isAddition ||
    views.length < context.inputs.pods.length
  )
    return undefined;
  const seen =
    views.length > 1 && views.every(it => serversSeen(it) >= views.length);
  const sentence = seen
    ? 'The servers see each other, but none has bootstrap-expect, so none starts an election.'
    : 'No server has bootstrap-expect, so none starts an election.';
  return { sentence, ...found };
}

/** With `OrderedReady`, a first pod that is ready only with a leader waits for pods that wait for it. */
function blockedStart(
  context: AssessContext,
  { views }: ConsulFinding,
): JoinCause | undefined {
  const { set, slots, inputs } = context;
  const next = slots.find(({ role, pod }) => role === 'replica' && !pod);
  const blocker = views.find(({ slot }) => !isReady(slot.pod!))?.slot;
  const expected = set.app.bootstrapExpect ?? 0;
  if (set.podManagementPolicy !== 'OrderedReady' || !next || !blocker)
    return undefined;
  const readyBy = set.app.consul?.readyBy;
  const keepsFailing = inputs.events.some(
    ({ involved, message, count }) =>
      involved.uid === blocker.pod?.uid &&
      message.startsWith('Readiness probe failed') &&
      count > 2,
  );
  if (views.length >= expected || !(readyBy || keepsFailing)) return undefined;
  const { sentence } = adviseRecreation(context, RECREATE_AROUND_PODS);
  return {
    sentence: `Consul waits for ${expected} servers, but ${next.name} is not created until ${blocker.name} is ready (OrderedReady), and the readiness probe ${readyBy ? 'needs a leader' : 'keeps failing'}.`,
    fix: `Use a readiness probe that passes without a leader, and then delete pod ${blocker.name}. Or set podManagementPolicy: Parallel. ${sentence}`,
    evidence: [
      evidence(
        `StatefulSet/${set.name}`,
        'spec.podManagementPolicy',
        'OrderedReady',
      ),
      evidence(`Pod/${blocker.name}`, 'readinessProbe', readyBy ?? 'fails'),
    ],
  };
}

function findCause(
  context: AssessContext,
  consul: ConsulFinding,
): JoinCause | undefined {
  const { views, empty } = consul;
  if (!empty || !views.every(view => hasHadTimeToJoin(context, view)))
    return undefined;
  // A server that runs and does not answer may be part of a cluster.
  const running = context.slots.filter(({ pod }) => pod?.phase === 'Running');
  if (views.length < running.length) return undefined;
  const { replicas, app } = context.set;
  const hasEnough = (app.bootstrapExpect ?? replicas) <= replicas;
  const conflict = views
    .map(view =>
      findConflict(
        view,
        views.filter(it => it !== view),
      ),
    )
    .find(Boolean);
  // One server that finds the others brings them all together.
  const apart =
    hasEnough && views.length > 1 && views.every(isIsolated)
      ? views.map(it => diagnoseIsolation(context, it))
      : [];
  return (
    conflict ??
    wrongExpect(context, consul) ??
    blockedStart(context, consul) ??
    (apart.every(Boolean) ? apart.at(-1) : undefined)
  );
}

/** Empty servers that do not form a cluster: at once if the cause is visible, else after minutes. */
export const checkFormed: AppCheck = {
  modes: ['NoLeader'],
  check({ context, consul }) {
    if (!consul) return undefined;
    const cause = findCause(context, consul);
    if (!cause && !failsToForm(context, consul)) return undefined;
    const { views } = consul;
    const verdict = {
      state: 'needs-person',
      reason: 'NoLeader',
      since: seenSince(context, ['Forming', 'NoLeader']),
    } as const;
    if (cause) {
      return {
        ...verdict,
        sentence: `No cluster has formed. ${cause.sentence}`,
        next: operatorStep(cause.fix),
        evidence: cause.evidence,
      };
    }
    return {
      ...verdict,
      sentence:
        'No cluster has formed, although enough servers are running: all are empty, and there is no leader.',
      next: operatorStep(
        views.length > 1 && views.every(it => serversSeen(it) >= views.length)
          ? 'The servers see each other in gossip. Check their logs, and that they reach each other on the server RPC port (8300) with matching TLS settings.'
          : "Check retry-join and the servers' logs. The usual causes are a wrong name, different gossip keys or a NetworkPolicy.",
        logsCommand(context, views[0].slot.name),
      ),
      evidence: views
        .slice(0, 3)
        .map(({ slot, probe }) =>
          evidence(
            `Consul/${slot.name}`,
            '/v1/agent/members',
            probe.members?.map(({ name }) => name).join(', ') ?? 'unknown',
            probe.at,
          ),
        ),
    };
  },
};
