import { assessConsul } from '../../status/consul/assessConsul';
import {
  joinFix,
  joinTargets,
  outsideJoins,
} from '../../status/consul/joinTargets';
import { evidence } from '../../status/evidence';
import { observeAgent } from '../../status/observed/observeAgent';
import {
  adviseRecreation,
  RECREATE_AROUND_PODS,
} from '../../status/source/adviseRecreation';
import { AdviceCase, AdviceCheck } from '../AdviceCheck';
import { addArgument, patchFields, patchTemplate } from '../patch';
import { describeRolloutEffect } from '../replicaHelpers';

/** What the servers of the current revision report. */
function reportedConfigs({ context: { inputs, slots }, set }: AdviceCase) {
  const { updateRevision } = set.status;
  return slots
    .flatMap(slot => observeAgent(inputs, slot) ?? [])
    .flatMap(({ revision = updateRevision, config }) =>
      config && revision === updateRevision ? [config] : [],
    );
}

/** Whether the servers report that they have no `bootstrap-expect`. */
export function lacksBootstrapExpect(subject: AdviceCase): boolean {
  const configs = reportedConfigs(subject);
  return (
    subject.set.app.bootstrapExpect === undefined &&
    configs.length > 0 &&
    configs.every(it => it.bootstrapExpect === undefined)
  );
}

/**
 * Servers that never start a first election.
 * Source: hashicorp/consul `agent/consul/server_serf.go`.
 */
export const noBootstrapExpect: AdviceCheck = {
  reason: 'NoBootstrapExpect',
  check(subject) {
    const { consul, set, name, context, outside, voters } = subject;
    // A cluster that has formed may omit it on purpose, so that it never restarts empty.
    if (!consul || context.inputs.raft) return undefined;
    if (!lacksBootstrapExpect(subject) || voters === 0) return undefined;
    if (outside.length > 0 || outsideJoins(context).length > 0)
      return undefined;
    if (!assessConsul(context).empty) return undefined;
    const operations = addArgument(consul, `-bootstrap-expect=${voters}`);
    return {
      severity: 'high',
      sentence: 'No server has bootstrap-expect.',
      risk: 'Empty servers never elect a leader, so no cluster forms.',
      remedy: `Set bootstrap-expect to ${voters}. ${describeRolloutEffect(set)}`,
      evidence: [evidence(name, 'bootstrap-expect', 'not set')],
      ...(operations.length > 0 && { patch: patchFields(subject, operations) }),
    };
  },
};

/** A `retry-join` that leaves at least one replica without another server to join. */
export const cannotRejoin: AdviceCheck = {
  reason: 'CannotRejoin',
  check(subject) {
    const { consul, set, name, context } = subject;
    const targets = consul && set.replicas > 1 && joinTargets(context);
    if (!targets || set.app.data?.inMemory) return undefined;
    if (targets.some(({ type }) => type !== 'pod' && type !== 'misnamed'))
      return undefined;
    const pods = [
      ...new Set(targets.flatMap(it => (it.type === 'pod' && it.pod) || [])),
    ];
    if (pods.length > 1) return undefined;
    const addresses = targets.map(({ address }) => address).join(', ');
    const none = addresses
      ? `retry-join names ${addresses}, but the DNS names of the pods end in .${set.serviceName}.`
      : 'The servers have no retry-join.';
    const operations = context.inputs.service?.headless
      ? addArgument(
          consul,
          `-retry-join=${set.serviceName}.${set.namespace}.svc`,
        )
      : [];
    return {
      severity: 'high',
      sentence: pods.length > 0 ? `retry-join names only ${pods[0]}.` : none,
      risk: `If ${pods[0] ?? 'a server'} restarts after a graceful leave or without its data, it finds no other server and stays outside the cluster.`,
      remedy: `${joinFix(context)} ${describeRolloutEffect(set)}`,
      evidence: [evidence(name, 'retry-join', addresses || 'not set')],
      ...(operations.length > 0 && { patch: patchFields(subject, operations) }),
    };
  },
};

/** A readiness probe that needs a leader, where an election needs ready pods. */
export const readinessBlocksStart: AdviceCheck = {
  reason: 'ReadinessBlocksStart',
  check({ consul, set, name, context }) {
    if (!consul?.readyBy || set.replicas < 2) return undefined;
    const { service } = context.inputs;
    const types = joinTargets(context)?.map(({ type }) => type) ?? [];
    const isOrdered =
      set.podManagementPolicy === 'OrderedReady' &&
      set.app.bootstrapExpect !== 1;
    const isUnpublished =
      service?.publishNotReadyAddresses === false &&
      types.length > 0 &&
      types.every(type => type === 'pod' || type === 'service');
    if (!isOrdered && !isUnpublished) return undefined;
    const causes = [
      isOrdered &&
        'each pod starts only when the one before it is ready (OrderedReady)',
      isUnpublished && `Service ${set.serviceName} publishes only ready pods`,
    ];
    const fixes = [
      isOrdered &&
        `Set podManagementPolicy: Parallel. ${adviseRecreation(context, RECREATE_AROUND_PODS).sentence}`,
      isUnpublished &&
        `Set publishNotReadyAddresses: true on Service ${set.serviceName}.`,
    ];
    return {
      severity: 'high',
      sentence: `The readiness probe needs a leader, and ${causes.filter(Boolean).join(', and ')}.`,
      risk: 'If all servers start at the same time, they wait for each other indefinitely.',
      remedy: fixes.filter(Boolean).join(' '),
      evidence: [evidence(name, 'readinessProbe', consul.readyBy)],
    };
  },
};

/** A liveness or startup probe on a port that Consul does not serve. */
export const probeOnWrongPort: AdviceCheck = {
  reason: 'ProbeOnWrongPort',
  check(subject) {
    const { consul, set, name } = subject;
    const { endpoint } = set.app;
    if (!consul?.wrongPortProbes || !endpoint) return undefined;
    const served = reportedConfigs(subject).flatMap(it => [
      it.httpPort,
      it.httpsPort,
    ]);
    // Configuration that is not read can open further ports.
    if (served.length === 0 && consul.unread.length > 0) return undefined;
    const wrong = consul.wrongPortProbes.find(
      ({ port }) => !served.includes(port),
    );
    if (!wrong) return undefined;
    const { container, scheme, port } = endpoint;
    return {
      severity: 'high',
      sentence: `The ${wrong.probe} connects to port ${wrong.port}, but Consul's API is on port ${port}.`,
      risk: 'The probe always fails, so the kubelet keeps killing a healthy server.',
      remedy: `Point the probe at port ${port}. For a consul command, set CONSUL_HTTP_ADDR=${scheme}://127.0.0.1:${port} in the container. ${describeRolloutEffect(set)}`,
      evidence: [
        evidence(
          name,
          `spec.template.spec.containers['${container}'].${wrong.probe}`,
          `port ${wrong.port}`,
        ),
      ],
    };
  },
};

/**
 * A probe that needs a leader makes the kubelet kill the surviving servers
 * after quorum loss.
 * Source: hashicorp/consul `agent/consul/rpc.go`.
 */
export const leaderProbe: AdviceCheck = {
  reason: 'LeaderProbeKillsSurvivors',
  check(subject) {
    const { consul, set, name } = subject;
    if (!consul || consul.leaderProbes.length === 0) return undefined;
    const probes = consul.leaderProbes;
    return {
      severity: 'high',
      sentence: `${probes
        .map(
          ({ probe, asks }) =>
            `The ${probe} uses ${asks}, which fails without a leader.`,
        )
        .join(' ')}`,
      risk: 'After quorum loss, the kubelet keeps killing the servers that still have the data. Without a volume, the first restart destroys their data.',
      remedy: `Remove the probe: Consul exits on a fatal error. A readiness probe may depend on the leader, because it does not restart the container. ${describeRolloutEffect(set)}`,
      evidence: probes.map(({ container, probe, asks }) =>
        evidence(
          name,
          `spec.template.spec.containers['${container}'].${probe}`,
          asks,
        ),
      ),
      patch: patchTemplate(subject, {
        containers: [...new Set(probes.map(each => each.container))].map(
          container => ({
            name: container,
            ...Object.fromEntries(
              probes
                .filter(each => each.container === container)
                // In a strategic patch, null removes a field.
                .map(({ probe }) => [probe, null]),
            ),
          }),
        ),
      }),
    };
  },
};
