import { majorityOf } from '../../common';
import {
  bootstrapExpectPatch,
  probeCountCommands,
} from '../../operations/planners/quorum/steps/bootstrapExpect';
import { outsideJoins } from '../../status/consul/joinTargets';
import { evidence } from '../../status/evidence';
import { AdviceCheck } from '../AdviceCheck';
import { addArgument, patchFields } from '../patch';
import { describeRolloutEffect } from '../replicaHelpers';
import { lacksBootstrapExpect } from './clusterStart';
import { execConsul, needsToken } from './execConsul';

/** For example "1 server", "2 servers". */
export function formatServerCount(count: number): string {
  return count === 1 ? '1 server' : `${count} servers`;
}

/**
 * `bootstrap-expect` differs from the number of servers.
 * Source: hashicorp/consul `agent/consul/server_serf.go`.
 */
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
          'The value of bootstrap-expect is unknown: the pod template does not show it.',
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
        notChecked: `The size of the cluster is unknown: retry-join names ${joins.join(', ')}, which may be servers outside this StatefulSet.`,
      };
    }
    const operations = bootstrapExpectPatch(consul, set.replicas);
    const commands = probeCountCommands(context);
    return {
      severity: expected > set.replicas ? 'high' : 'medium',
      sentence: `Consul waits for ${expected} servers before it forms a cluster, and the StatefulSet has ${set.replicas}.`,
      risk:
        expected > set.replicas
          ? 'If all servers start empty, they wait indefinitely and no cluster forms.'
          : `If all servers start empty, the first ${expected} form a cluster without the others. Servers that cannot reach each other may form two clusters.`,
      remedy: `Set bootstrap-expect to ${set.replicas}. It affects only servers without data, and must be the same on all servers. ${describeRolloutEffect(set)}`,
      evidence: [
        evidence(
          name,
          consul.bootstrapExpect
            ? `spec.template.spec.containers[${consul.container}].${consul.bootstrapExpect.path.replace('/', '.')}`
            : 'bootstrap-expect',
          expected,
        ),
        evidence(name, 'spec.replicas', set.replicas),
      ],
      ...(operations.length > 0 && {
        patch: patchFields(subject, operations),
      }),
      ...(commands.length > 0 && { commands }),
    };
  },
};

/**
 * An even number of servers tolerates no more failures than one server fewer.
 */
export const evenServers: AdviceCheck = {
  reason: 'EvenServers',
  check(subject) {
    const { consul, set, name, voters: replicas, outside } = subject;
    if (!consul || set.replicas === 0 || replicas === 0 || replicas % 2 === 1)
      return undefined;
    const isSingleSet = outside.length === 0 && replicas === set.replicas;
    const wanted = replicas + 1;
    const canLose = replicas / 2 - 1;
    return {
      severity: 'medium',
      sentence: isSingleSet
        ? `The cluster has ${replicas} servers, an even number.`
        : `The cluster has ${replicas} voters, ${outside.length} of them outside this StatefulSet: an even number.`,
      risk: `${replicas} servers tolerate the failure of ${formatServerCount(canLose)}, no better than a cluster of ${replicas - 1}, and have one more server that can fail. An even network split leaves no quorum. ${wanted} servers tolerate the failure of ${canLose + 1}.`,
      remedy: `Run ${wanted} servers. With required anti-affinity, each needs its own node.`,
      evidence: [evidence(name, 'spec.replicas', set.replicas)],
      ...(isSingleSet && {
        patch: patchFields(subject, [
          { op: 'test', path: '/spec/replicas', value: replicas },
          { op: 'replace', path: '/spec/replicas', value: wanted },
          // A wrong `bootstrap-expect` gets its own recommendation.
          ...(set.app.bootstrapExpect === replicas
            ? bootstrapExpectPatch(consul, wanted)
            : []),
        ]),
      }),
    };
  },
};

/**
 * With two servers, autopilot cannot remove a dead one, because quorum is
 * already lost.
 */
const FEWEST = 3;

/**
 * Autopilot can shrink the cluster below a majority of its intended size.
 * Source: hashicorp/raft-autopilot `reconcile.go`.
 */
export const minQuorumZero: AdviceCheck = {
  reason: 'MinQuorumZero',
  check(subject) {
    const { consul, set, name, voters } = subject;
    if (!consul || set.replicas === 0 || voters < FEWEST) return undefined;
    if ((consul.minQuorum ?? 0) > 0) return undefined;
    if (consul.minQuorum === undefined && consul.unread.length > 0) {
      return {
        notChecked:
          "Autopilot's min_quorum is unknown: it may be set in configuration that the plugin does not read.",
      };
    }
    const wanted = majorityOf(voters);
    // If an autopilot block already sets 0, the result of adding another would
    // depend on their order.
    const operations =
      consul.minQuorum === undefined
        ? addArgument(consul, `-hcl=autopilot { min_quorum = ${wanted} }`)
        : [];
    return {
      severity: 'low',
      sentence: `Servers are started with autopilot's min_quorum 0${
        consul.minQuorum === undefined ? ', which is Consul’s default' : ''
      }.`,
      risk: `Autopilot removes dead servers one by one, and the quorum shrinks with them. A cluster of ${voters} can end up as one server that holds the only copy of the data.`,
      remedy: `Set min_quorum to ${wanted}. A running cluster keeps its stored value, which the manifest does not show, so also run consul operator autopilot set-config -min-quorum=${wanted}${
        needsToken(subject)
          ? ', with a token that has operator:write in CONSUL_HTTP_TOKEN'
          : ''
      }. ${describeRolloutEffect(set)}`,
      evidence: [
        evidence(
          name,
          'autopilot.min_quorum',
          consul.minQuorum ?? 'not set (default 0)',
        ),
        evidence(name, 'spec.replicas', set.replicas),
      ],
      ...(operations.length > 0 && {
        patch: patchFields(subject, operations),
      }),
      commands: [
        execConsul(
          subject,
          `operator autopilot set-config -min-quorum=${wanted}`,
        ),
      ],
    };
  },
};
