import { ConsulFinding } from '../../assess/consul/assessConsul';
import { hostOf } from '../../assess/consul/addresses';
import { AssessContext } from '../../assess/context/AssessContext';
import { terminatedServers } from '../consul/facts/knownServers';
import { gossipedServers } from './gossipedServers';
import { KnownServer } from './KnownServer';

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
