import { ConsulProbe } from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway, MemberOutcome } from '@stateful-apps/backstage-plugin-node';
import { parseConsulAnswer } from '@stateful-apps/engine/probe';
import { ProbeTarget } from './probeTargets';
import { requestOperations } from './requestOperations';

type ClusterIdFacts = Pick<ConsulProbe, 'clusterId' | 'clusterIdRequest'>;

/** A server without CA roots holds the request for 7 s, which must not delay its probe. */
const TIMEOUT_MS = 1_000;
/** Doubles with each failure, so that a lasting one soon costs nothing. */
const FIRST_RETRY_MS = 500;

/** Other data requires other servers, an election, or a restore, which installs a snapshot. */
function stateOf({ nodeId, leader, peers, raft }: ConsulProbe): string {
  const servers = raft?.servers?.map(it => it.nodeId) ?? peers;
  return [nodeId, leader, raft?.term, raft?.snapshotIndex, servers].join(' ');
}

/** Whether the service mesh is disabled, or Consul denies or lacks the endpoint. */
function isRefusal(outcome: MemberOutcome | Error): boolean {
  if (outcome instanceof Error) return false;
  return (
    [403, 404].includes(outcome.status) ||
    /must be enabled/.test(Buffer.from(outcome.body).toString())
  );
}

/**
 * Reads the ID of a Consul server's data, unless `known` still holds. A failure
 * only means that there is no ID. Never rejects.
 */
export async function probeClusterId(
  gateway: Pick<Gateway, 'askMember'>,
  target: ProbeTarget,
  probe: ConsulProbe,
  { clusterId, clusterIdRequest: last }: ClusterIdFacts,
  signal: AbortSignal,
): Promise<ClusterIdFacts> {
  // A secondary datacenter shows the ID of its primary.
  if (!probe.leader || probe.isClient || probe.primaryDatacenter) return {};
  const state = stateOf(probe);
  const known = last?.state === state ? last : undefined;
  if (known && !(known.retry && known.retry.at <= probe.at))
    return { ...(clusterId && { clusterId }), clusterIdRequest: known };

  const [{ operation, outcome }] = await requestOperations(
    gateway,
    target,
    ['consul-ca-roots'],
    signal,
    { timeoutMs: TIMEOUT_MS },
  );
  const { facts } =
    outcome instanceof Error
      ? { facts: undefined }
      : parseConsulAnswer(operation, outcome.status, outcome.body);
  if (facts || isRefusal(outcome))
    return { ...facts, clusterIdRequest: { state } };
  const delayMs = known?.retry ? 2 * known.retry.delayMs : FIRST_RETRY_MS;
  const at = new Date(Date.parse(probe.at) + delayMs).toISOString();
  return { clusterIdRequest: { state, retry: { at, delayMs } } };
}
