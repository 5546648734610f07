import { ConsulOperation } from '@stateful-apps/backstage-plugin-common';
import {
  AutopilotServerFacts,
  ConsulProbe,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway, MemberOutcome } from '@stateful-apps/backstage-plugin-node';
import {
  ConsulAnswerFacts,
  parseConsulAnswer,
} from '@stateful-apps/engine/probe';
import { isDeepStrictEqual } from 'node:util';
import { withDeadline } from '../lib/async';
import { Clock, isoTime } from '../lib/clock';
import { probeCertificate } from './probeCertificate';
import { probeClusterId } from './probeClusterId';
import { ProbeTarget } from './probeTargets';
import { requestOperations } from './requestOperations';

/** What a short probe queries, and what it compares the responses with. */
export interface ShortProbePlan {
  previous: ConsulProbe;
  /** The leader's latest probe. Absent if the server has no leader. */
  leader?: ConsulProbe;
  readsSelf: boolean;
  readsAutopilot: boolean;
}

type Query = (
  operations: ConsulOperation[],
) => Promise<ConsulAnswerFacts | undefined>;

/** A slower response counts as a change, so that the full probe does not wait for a timeout. */
export const PATIENCE_MS = 500;

/** Autopilot collects the servers' log indexes every two seconds. */
const REPLICATED_MS = 5_000;

/**
 * Checks that a Consul server's previous probe still holds, usually with one
 * query. Never rejects.
 *
 * @returns the updated probe, or `undefined` if a query failed or showed a change.
 */
export async function shortProbe(
  gateway: Pick<Gateway, 'askMember'>,
  clock: Clock,
  target: ProbeTarget,
  signal: AbortSignal,
  plan: ShortProbePlan,
): Promise<ConsulProbe | undefined> {
  const at = isoTime(clock);
  const query: Query = operations =>
    withDeadline(
      clock,
      PATIENCE_MS,
      requestOperations(gateway, target, operations, signal),
    ).then(factsOf, () => undefined);
  const probe = await revalidate(query, plan, at);
  if (!probe) return undefined;
  const { config, certificate: known } = probe;
  const certificate = await probeCertificate(
    gateway,
    target,
    { at, config },
    known,
    signal,
  );
  const { clusterId: _, ...rest } = probe;
  return {
    ...rest,
    ...(certificate && { certificate }),
    ...(await probeClusterId(gateway, target, probe, probe, signal)),
  };
}

/** The facts of all responses, or `undefined` if any query failed. */
function factsOf(
  answers: Array<{
    operation: ConsulOperation;
    outcome: MemberOutcome | Error;
  }>,
): ConsulAnswerFacts | undefined {
  const all: ConsulAnswerFacts = {};
  for (const { operation, outcome } of answers) {
    if (outcome instanceof Error) return undefined;
    const { facts } = parseConsulAnswer(
      operation,
      outcome.status,
      outcome.body,
    );
    if (!facts) return undefined;
    Object.assign(all, facts);
  }
  return all;
}

async function revalidate(
  query: Query,
  { previous, leader, readsSelf, readsAutopilot }: ShortProbePlan,
  at: string,
): Promise<ConsulProbe | undefined> {
  const probe = { ...previous, fullAt: previous.fullAt ?? previous.at };
  if (readsAutopilot && leader) {
    const { autopilot } = (await query(['consul-autopilot-health'])) ?? {};
    if (!autopilot?.healthy) return undefined;
    const { servers } = autopilot;
    if (rolesOf(servers) !== rolesOf(leader.autopilot?.servers))
      return undefined;
    const behind = indexesBehind(servers);
    if (behind.some(index => isOverdue(index, leader, at))) return undefined;
    probe.confirmed = { at, servers };
    // Only the commit index shows whether logs of different lengths mean that writes stall.
    if (!readsSelf && behind.length === 0) return probe;
  }
  const facts = await readSelf(query, previous);
  return facts && { ...probe, ...facts, at };
}

function rolesOf(servers: AutopilotServerFacts[] = []): string {
  return servers
    .map(it => [it.nodeId, it.healthy, it.voter, it.leader].join())
    .sort()
    .join(' ');
}

/** The last indexes of the logs that are shorter than the leader's. */
function indexesBehind(servers: AutopilotServerFacts[]): number[] {
  const head = servers.find(({ leader }) => leader)?.lastIndex ?? Infinity;
  return servers.map(it => it.lastIndex ?? 0).filter(index => index < head);
}

/** Whether a log lacks an entry that the leader had several seconds before `at`. */
function isOverdue(index: number, leader: ConsulProbe, at: string): boolean {
  return (
    index < (leader.raft?.lastLogIndex ?? 0) &&
    Date.parse(at) - Date.parse(leader.at) >= REPLICATED_MS
  );
}

/** The server's own state, if its leader, Raft peers and members are unchanged. */
async function readSelf(
  query: Query,
  previous: ConsulProbe,
): Promise<ConsulAnswerFacts | undefined> {
  // If one member fails while another recovers, the gossip counters stay the same.
  const readsMembers = previous.members?.some(it => it.status === 'failed');
  const facts = await query(
    readsMembers
      ? ['consul-agent-self', 'consul-agent-members']
      : ['consul-agent-self'],
  );
  return facts && isDeepStrictEqual(stateOf(facts), stateOf(previous))
    ? facts
    : undefined;
}

function stateOf(facts: ConsulAnswerFacts): unknown[] {
  const { nodeId, leader, raft, gossipCounters, isFederated } = facts;
  // Without a leader, each failed election starts a new term.
  const role = leader && [raft?.state, raft?.term];
  return [nodeId, leader, role, raft?.servers, gossipCounters, isFederated];
}
