import { shellCommand } from '../../../lib/shell';
import { evidence } from '../../checks/check';
import { operatorStep } from '../../checks/personStep';
import { outsideJoins } from '../joinTargets';
import { outsideServers } from '../outsideServers';
import { hasHadTimeToJoin, selfFact } from '../joinFailures';
import { AppCheck } from '../../appChecks/AppCheck';

/** Empty servers that wait for more than there will ever be. @internal */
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
          shellCommand`kubectl -n ${namespace} logs ${view.slot.name}`,
        ),
        evidence: [selfFact(view, 'bootstrap-expect', expected)],
      };
    }
    return {
      state: 'needs-person',
      reason: 'BootstrapExpectUnmet',
      sentence: `Consul waits for ${expected} servers before it starts, and the set has ${replicas}.`,
      next: operatorStep(
        'Have as many as it waits for.',
        shellCommand`kubectl -n ${namespace} scale statefulset ${name} --replicas=${expected}`,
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
