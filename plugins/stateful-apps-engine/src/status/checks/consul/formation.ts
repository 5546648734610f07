import { shellCommand } from '../../../common';
import { formingAdvice } from '../../consul/bootstrapExpect';
import { hasHadTimeToJoin, selfFact } from '../../consul/joinFailures';
import { outsideJoins } from '../../consul/joinTargets';
import { outsideServers } from '../../consul/outsideServers';
import { serverContainer, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { logsCommand, nextStep, operatorStep } from '../../nextStep';
import { EXPECTED_DURATIONS } from '../../thresholds';
import { leftoverClaims } from '../../volumes/claimViews';
import { AppCase, AppCheck } from '../AppCheck';

/**
 * Whether the servers are still discovering each other, and no leader was ever
 * recorded.
 */
export function isForming({ context, identities, consul }: AppCase): boolean {
  if (!consul || context.inputs.raft || consul.leader.entry) return false;
  if (consul.empty) return true;
  const isFirst = ({ view }: AppCase['identities'][number]) => !view.replaced;
  const hasJustStarted = context.slots.every(slot => {
    const { startedAt } = serverContainer(context, slot) ?? {};
    return (timeSince(context, startedAt) ?? 0) < EXPECTED_DURATIONS.forming;
  });
  return (
    identities.some(({ verdict }) => verdict.mode === 'Forming') ||
    (context.inputs.incarnations !== undefined &&
      hasJustStarted &&
      identities.every(isFirst))
  );
}

/**
 * Servers that wait for each other to bootstrap a cluster. This must return a
 * verdict whenever `isForming` is true: other checks skip that case, so the app
 * would count as healthy.
 */
export const checkForming: AppCheck = {
  modes: ['Forming'],
  check(item) {
    const { context, consul } = item;
    if (!consul || !isForming(item)) return undefined;
    const { name, replicas, app } = context.set;
    const expected = app.bootstrapExpect ?? replicas;
    const { length } = consul.views;
    const starts = context.slots.flatMap(
      slot => serverContainer(context, slot)?.startedAt ?? [],
    );
    return {
      state: 'healing',
      reason: 'Forming',
      sentence: `A new cluster is forming: ${length} of ${expected} servers respond${consul.empty ? ', and none has data' : ''}.`,
      next: nextStep(
        `The servers elect a leader once all ${expected} have found each other.`,
        starts.sort().pop(),
        EXPECTED_DURATIONS.forming,
      ),
      evidence: [
        evidence(`StatefulSet/${name}`, 'spec.replicas', replicas),
        ...consul.views
          .slice(0, 3)
          .map(({ slot, probe }) =>
            evidence(
              `Consul/${slot.name}`,
              '/v1/status/peers',
              JSON.stringify(probe.peers ?? 'unknown'),
              probe.at,
            ),
          ),
      ],
    };
  },
};

/** Empty servers whose `bootstrap-expect` exceeds the number of replicas. */
export const checkBootstrapExpect: AppCheck = {
  modes: ['BootstrapExpectUnmet'],
  check({ context, consul }) {
    const { replicas, name, namespace, app } = context.set;
    const expected = app.bootstrapExpect ?? 0;
    if (!consul?.empty || expected <= replicas) return undefined;
    const outside = outsideServers(context, consul);
    const joins = outsideJoins(context);
    if (outside.length > 0 || joins.length > 0) {
      if (!consul.views.every(view => hasHadTimeToJoin(context, view)))
        return undefined;
      const found = consul.views.length + outside.length;
      const [view] = consul.views;
      const hosts =
        joins.length > 0 ? ` (retry-join: ${joins.join(', ')})` : '';
      return {
        state: 'needs-person',
        reason: 'BootstrapExpectUnmet',
        sentence: `No cluster has formed. Consul waits for ${expected} servers and has found ${found}; this StatefulSet runs ${replicas}.`,
        next: operatorStep(
          `Check that the servers outside this StatefulSet${hosts} run, are reachable and have the same bootstrap-expect. If there are none, scale to ${expected}.`,
          logsCommand(context, view.slot.name),
        ),
        evidence: [selfFact(view, 'bootstrap-expect', expected)],
      };
    }
    const forming =
      leftoverClaims(context).length > 0 && formingAdvice(context, consul);
    return {
      state: 'needs-person',
      reason: 'BootstrapExpectUnmet',
      sentence: `Consul waits for ${expected} servers (bootstrap-expect), but the StatefulSet has ${replicas}.`,
      next: forming
        ? operatorStep(forming.sentence, undefined, ...forming.requests)
        : operatorStep(
            `Scale the StatefulSet to ${expected} replicas.`,
            shellCommand`kubectl -n ${namespace} scale statefulset ${name} --replicas=${expected}`,
            { repair: 'scale', replicas: expected },
          ),
      evidence: [
        evidence(
          `StatefulSet/${name}`,
          'spec.template -bootstrap-expect',
          expected,
        ),
        evidence(`StatefulSet/${name}`, 'spec.replicas', replicas),
      ],
    };
  },
};
