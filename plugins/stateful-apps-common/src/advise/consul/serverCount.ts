import { evidence } from '../../assess/checks/check';
import { outsideJoins } from '../../assess/consul/joinTargets';
import { execCommand } from '../../lib/shell';
import { ConsulTraits } from '../../model';
import { AdviceCheck } from '../AdviceCheck';
import { addArgument, changeArgument, patchFields } from '../patch';
import { describeRolloutEffect } from '../replicaHelpers';
import { lacksBootstrapExpect } from './clusterStart';

/** For example "1 server", "2 servers". @internal */
export function formatServerCount(count: number): string {
  return count === 1 ? '1 server' : `${count} servers`;
}

/** Operations that have Consul wait for so many servers; none where the number is not an argument of its own. @internal */
function bootstrapExpectPatch(consul: ConsulTraits, servers: number): object[] {
  const argument = consul.bootstrapExpect;
  if (!argument || !/\d+$/.test(argument.value)) return [];
  const value = argument.value.replace(/\d+$/, String(servers));
  return changeArgument(consul, argument, value);
}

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

/** An even number of servers costs a server and bears no more losses than one less. @internal */
export const evenServers: AdviceCheck = {
  reason: 'EvenServers',
  check(subject) {
    const { consul, set, name, voters: replicas, outside } = subject;
    if (!consul || set.replicas === 0 || replicas === 0 || replicas % 2 === 1)
      return undefined;
    const isWhole = outside.length === 0 && replicas === set.replicas;
    const wanted = replicas + 1;
    const canLose = replicas / 2 - 1;
    return {
      severity: 'medium',
      sentence: isWhole
        ? `${replicas} servers are an even number.`
        : `The cluster has ${replicas} voters, ${outside.length} of them outside this StatefulSet: an even number.`,
      risk: `${replicas} servers bear the loss of ${formatServerCount(
        canLose,
      )}, no more than ${
        replicas - 1
      } do, and one more can fail. Cut in two halves, neither has a quorum. ${wanted} bear the loss of ${
        canLose + 1
      }.`,
      remedy: `Run ${wanted} servers. There must be a node for each, where they are kept apart.`,
      evidence: [evidence(name, 'spec.replicas', set.replicas)],
      ...(isWhole && {
        patch: patchFields(subject, [
          { op: 'test', path: '/spec/replicas', value: replicas },
          { op: 'replace', path: '/spec/replicas', value: wanted },
          // One that is wrong has an advice of its own.
          ...(set.app.bootstrapExpect === replicas
            ? bootstrapExpectPatch(consul, wanted)
            : []),
        ]),
      }),
    };
  },
};

/** With two servers there is no dead one that autopilot could remove without losing the quorum. */
const FEWEST = 3;

/** Autopilot that may shrink the cluster below a quorum of what it is to be. @internal */
export const minQuorumZero: AdviceCheck = {
  reason: 'MinQuorumZero',
  check(subject) {
    const { consul, set, name, voters } = subject;
    if (!consul || set.replicas === 0 || voters < FEWEST) return undefined;
    if ((consul.minQuorum ?? 0) > 0) return undefined;
    if (consul.minQuorum === undefined && consul.unread.length > 0) {
      return {
        notChecked: `Not known what autopilot's min_quorum is: ${consul.unread.join(
          ', ',
        )} may set it and is not read.`,
      };
    }
    const wanted = Math.floor(voters / 2) + 1;
    // A second autopilot block beside one that says 0 would leave it to their order.
    const operations =
      consul.minQuorum === undefined
        ? addArgument(consul, `-hcl=autopilot { min_quorum = ${wanted} }`)
        : [];
    return {
      severity: 'low',
      sentence: `Servers are started with autopilot's min_quorum 0${
        consul.minQuorum === undefined ? ', which is Consul’s default' : ''
      }.`,
      risk: `Autopilot removes dead servers one after another and the quorum shrinks with them: a cluster of ${voters} may go on with a single one, which then alone has what is written.`,
      remedy: `Have it keep ${wanted}. A cluster that has formed keeps the value that it has: set it there with consul operator autopilot set-config -min-quorum=${wanted}, if that has not been done; the manifest does not show it. ${describeRolloutEffect(
        set,
      )}`,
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
        execCommand(
          set,
          `${set.name}-${set.startOrdinal}`,
          `consul operator autopilot set-config -min-quorum=${wanted}`,
        ),
      ],
    };
  },
};
