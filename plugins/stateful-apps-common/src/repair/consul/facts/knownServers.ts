import { hostOf } from '../../../assess/consul/addresses';
import { ConsulFinding } from '../../../assess/consul/assessConsul';
import { AssessContext } from '../../../assess/context';
import { IdentityChange } from '../../../model';
import { KnownServer } from './RepairFacts';
import { lossSeenSince } from './serverState';

/** A pod that is there no more, and when that was seen. @internal */
export type PodTermination = Omit<IdentityChange, 'to'>;

/**
 * The pods of the set that are there no more, the latest first. With
 * `OrderedReady` one may go without a successor for as long as another is not
 * ready.
 *
 * @internal
 */
export function podTerminationsOf({
  inputs,
  slots,
}: AssessContext): PodTermination[] {
  const missing = slots.flatMap(({ ordinal, pod }) => {
    const from = inputs.incarnations?.[ordinal];
    return from && !pod
      ? [{ ordinal, at: from.goneAt ?? inputs.now, from }]
      : [];
  });
  return [...missing, ...[...inputs.history].reverse()];
}

/** Verdicts tell since when in whole seconds. */
const SECOND_MS = 1_000;

/** Without a leader nobody is taken into raft. */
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
 * Servers whose pods ended after raft's configuration was last told: each may
 * have joined meanwhile, also one that was never asked. What an identity ran
 * before a server that is told of had left raft by then.
 *
 * @param told - raft's ids of the servers that are told of.
 * @internal
 */
function terminatedServers(
  context: AssessContext,
  told: ReadonlySet<string>,
): KnownServer[] {
  const { inputs, set } = context;
  const isTold = (nodeId = '') => told.has(nodeId);
  const past = new Set<number>();
  return podTerminationsOf(context).flatMap((ending): KnownServer[] => {
    const { ordinal, from } = ending;
    const last = inputs.incarnations?.[ordinal];
    if (isTold(from.nodeId) || isTold(last?.nodeId)) past.add(ordinal);
    // Without a node its containers were never started.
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
 * Servers that gossip alone tells of: those outside of the set, and those that
 * ended before they were asked. One that has left did so by itself, or a person
 * had it leave.
 *
 * @param told - raft's ids of the servers that are told of otherwise.
 * @internal
 */
function gossipedServers(
  context: AssessContext,
  { serverStatuses }: ConsulFinding,
  told: ReadonlySet<string>,
): KnownServer[] {
  const asked = new Set(
    podTerminationsOf(context).map(({ from }) => from.nodeId),
  );
  return [...serverStatuses.keys()].flatMap((entry): KnownServer[] => {
    const { nodeId, name, address: host, role, gossip, slot } = entry;
    if (!nodeId || told.has(nodeId) || asked.has(nodeId)) return [];
    // What runs in a pod of now answers, or is silent there.
    if (slot || role === 'client' || gossip.status === 'left') return [];
    return [{ nodeId, name, isGossip: true, ...(host && { host }) }];
  });
}

/** The servers of every raft configuration, by raft's ids: that of each survivor, and the last one that we saw. */
function configuredServers(
  { inputs, set }: AssessContext,
  { views }: ConsulFinding,
): Map<string, KnownServer> {
  // The configuration calls lost servers `(unknown)`; we may have seen them.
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
    const told = node === '(unknown)' ? address : node;
    const name = names.get(nodeId) ?? known.get(nodeId)?.name ?? told;
    const host = hostOf(address);
    known.set(nodeId, { nodeId, name, ...(host && { host }) });
  }
  return known;
}

/**
 * Every server of which anybody tells that it was in raft, or may have been.
 * One that left while there was a leader is none of them: raft keeps it out.
 *
 * @internal
 */
export function knownServers(
  context: AssessContext,
  consul: ConsulFinding,
): KnownServer[] {
  const configured = configuredServers(context, consul);
  const { former = [] } = context.inputs.raft ?? {};
  const told = new Set([...configured.keys(), ...former]);
  return [
    ...configured.values(),
    ...terminatedServers(context, told),
    ...gossipedServers(context, consul, told),
  ];
}
