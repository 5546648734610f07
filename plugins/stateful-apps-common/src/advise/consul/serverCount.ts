import { evidence } from '../../assess/checks/check';
import { outsideJoins } from '../../assess/consul/joinTargets';
import { AdviceCheck } from '../AdviceCheck';
import { describeRolloutEffect } from '../replicaHelpers';
import { bootstrapExpectPatch } from '../expectOperations';
import { patchFields } from '../patch/patchSet';
import { lacksBootstrapExpect } from './clusterStart';

/** Servers that wait for another number of servers than there are to be. @internal */
export const wrongBootstrapExpect: AdviceCheck = {
  reason: 'BootstrapExpectUnlikeReplicas',
  check(subject) {
    const { consul, set, name, context, outside, voters } = subject;
    if (!consul || set.replicas === 0) return undefined;
    const expected = set.app.bootstrapExpect;
    if (expected === undefined) {
      if (lacksBootstrapExpect(subject)) return undefined;
      return {
        notChecked:
          'Not known for how many servers Consul waits: bootstrap-expect is not told in the pod template.',
      };
    }
    if (expected === voters) return undefined;
    if (outside.length > 0 || voters !== set.replicas) {
      return {
        severity: expected > voters ? 'high' : 'medium',
        sentence: `Consul waits for ${expected} servers before it forms a cluster, and the cluster has ${voters} voters, ${outside.length} of them outside this StatefulSet.`,
        risk: 'If all servers start empty, they form no cluster, or more than one.',
        remedy: `If ${voters} is the intended size, set bootstrap-expect to ${voters} on every server, also outside this StatefulSet.`,
        evidence: [
          evidence(name, 'bootstrap-expect', expected),
          evidence(
            name,
            'servers outside',
            outside.map(it => it.name).join(', '),
          ),
        ],
      };
    }
    const joins = outsideJoins(context);
    if (expected > voters && joins.length > 0) {
      return {
        notChecked: `The size of the cluster is unknown: retry-join names ${joins.join(
          ', ',
        )}, which may be servers outside this StatefulSet.`,
      };
    }
    const operations = bootstrapExpectPatch(consul, set.replicas);
    return {
      severity: expected > set.replicas ? 'high' : 'medium',
      sentence: `Consul waits for ${expected} servers before it forms a cluster, and the StatefulSet has ${set.replicas}.`,
      risk:
        expected > set.replicas
          ? 'Should all servers start empty, they wait for ever and no cluster forms.'
          : `Should all servers start empty, the first ${expected} form a cluster without the others; those that do not see each other may form two.`,
      remedy: `Set bootstrap-expect to ${
        set.replicas
      }. It matters only for servers without data, and is wanted to be the same on all. ${describeRolloutEffect(
        set,
      )}`,
      evidence: [
        evidence(
          name,
          consul.bootstrapExpect
            ? `spec.template.spec.containers[${
                consul.container
              }].${consul.bootstrapExpect.path.replace('/', '.')}`
            : 'bootstrap-expect',
          expected,
        ),
        evidence(name, 'spec.replicas', set.replicas),
      ],
      ...(operations.length > 0 && {
        patch: patchFields(subject, operations),
      }),
    };
  },
};
