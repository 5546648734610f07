import { ConsulFinding } from '../../status/consul/assessConsul';
import { AssessContext } from '../../status/context';
import { hostOf } from '../../status/observed/addresses';
import { KnownServer, PodTermination } from './RepairFacts';
import { lossSeenSince } from './serverState';

/**
 * The StatefulSet's former pods, newest first. With `OrderedReady`, a pod has
 * no replacement while another pod is not ready. A replacement can also be
 * visible before the history has it.
 */
export function podTerminationsOf({
  inputs,
  slots,
}: AssessContext): PodTermination[] {
  const missing = slots.flatMap(({ ordinal, pod }) => {
    const from = inputs.incarnations?.[ordinal];
    const isRecorded = inputs.history.some(
      it => it.from.podUid === from?.podUid,
    );
    return from && (!pod || (pod.uid !== from.podUid && !isRecorded))
      ? [{ ordinal, at: from.goneAt ?? inputs.now, from }]
      : [];
  });
  return [...missing, ...[...inputs.history].reverse()];
}

/** A status's `since` has whole seconds. */
const SECOND_MS = 1_000;

/** A server that started after quorum was lost cannot have joined Raft. */
function cameAfterLoss(
  context: AssessContext,
  { from }: PodTermination,
): boolean {
  const change = context.inputs.history.find(
    ({ to }) => to.podUid === from.podUid,
  );
  const lostAt = Date.parse(lossSeenSince(context) ?? '');
  return Date.parse(change?.at ?? '') > lostAt + SECOND_MS;
}

/**
 * Servers whose pods terminated after the Raft configuration was last reported.
 * Each may have joined in between, even if it was never queried. A replica's
 * servers from before a reported server had already left Raft.
 *
 * @param reported - The Raft IDs of the reported servers.
 */
function terminatedServers(
  context: AssessContext,
  reported: ReadonlySet<string>,
): KnownServer[] {
  const { inputs, set } = context;
  const isReported = (nodeId = '') => reported.has(nodeId);
  const past = new Set<number>();
  return podTerminationsOf(context).flatMap((ending): KnownServer[] => {
    const { ordinal, from } = ending;
    const last = inputs.incarnations?.[ordinal];
    if (isReported(from.nodeId) || isReported(last?.nodeId)) past.add(ordinal);
    // A pod that was never scheduled never ran.
    const hasRun = from.nodeName !== undefined;
    if (past.has(ordinal) || !hasRun || cameAfterLoss(context, ending)) {
      return [];
    }
    const { nodeId } = from;
    const name = `${set.name}-${ordinal}`;
    return [{ name, ending, ...(nodeId && { nodeId }) }];
  });
}

/**
 * Servers known only from gossip: those outside the StatefulSet, and those that
 * stopped before they were queried. A member with the status `left` left
 * gracefully or was force-left.
 *
 * @param reported - The Raft IDs of servers known from other sources.
 */
function gossipedServers(
  context: AssessContext,
  { serverStatuses }: ConsulFinding,
  reported: ReadonlySet<string>,
): KnownServer[] {
  const queried = new Set(
    podTerminationsOf(context).map(({ from }) => from.nodeId),
  );
  return [...serverStatuses.keys()].flatMap((entry): KnownServer[] => {
    const { nodeId, name, address: host, role, gossip, slot } = entry;
    if (!nodeId || reported.has(nodeId) || queried.has(nodeId)) return [];
    // A server in a current pod is already counted as responding or silent.
    if (slot || role === 'client' || gossip.status === 'left') return [];
    return [{ nodeId, name, isGossip: true, ...(host && { host }) }];
  });
}

/**
 * The servers in each survivor's Raft configuration and in the last remembered
 * one, by Raft ID.
 */
function configuredServers(
  { inputs, set }: AssessContext,
  { views }: ConsulFinding,
): Map<string, KnownServer> {
  // The configuration lists lost servers as `(unknown)`, but the history may
  // have their names.
  const names = new Map(
    inputs.history.flatMap(({ from, ordinal }) =>
      from.nodeId ? [[from.nodeId, `${set.name}-${ordinal}`]] : [],
    ),
  );
  const known = new Map<string, KnownServer>();
  for (const { nodeId, node, address } of [
    ...(inputs.raft?.servers ?? []),
    ...views.flatMap(({ probe }) => probe.raftServers ?? []),
  ]) {
    const reported = node === '(unknown)' ? address : node;
    const name = names.get(nodeId) ?? known.get(nodeId)?.name ?? reported;
    const host = hostOf(address);
    known.set(nodeId, { nodeId, name, ...(host && { host }) });
  }
  return known;
}

/**
 * Every server that was, or may have been, a Raft peer. Servers that left while
 * there was a leader are omitted, because Raft keeps them out.
 */
export function knownServers(
  context: AssessContext,
  consul: ConsulFinding,
): KnownServer[] {
  const configured = configuredServers(context, consul);
  const { former = [] } = context.inputs.raft ?? {};
  const reported = new Set([...configured.keys(), ...former]);
  return [
    ...configured.values(),
    ...terminatedServers(context, reported),
    ...gossipedServers(context, consul, reported),
  ];
}
