import { AppInputs, ConsulProbe, PodFacts, RaftRecord } from '../../common';
import { dataOf } from '../history/history';

type Recorded = NonNullable<RaftRecord['clusterId']>;
type Holder = Recorded['holders'][number];

/** A server that has a leader. */
interface Witness {
  pod: PodFacts;
  probe: ConsulProbe;
}

function witnessesOf({ pods, probes }: AppInputs): Witness[] {
  return pods.flatMap(pod => {
    const probe = probes.get(pod.uid);
    return probe?.kind === 'consul' && probe.leader ? { pod, probe } : [];
  });
}

/** A follower shows a restored ID later than its leader, so there is none while they differ. */
function agreedId(witnesses: readonly Witness[]): string | undefined {
  const ids = new Set(witnesses.flatMap(it => it.probe.clusterId ?? []));
  return ids.size === 1 ? [...ids][0] : undefined;
}

/** `undefined` if the response may be from an earlier container. */
function holderOf(
  inputs: AppInputs,
  { pod, probe }: Witness,
): Holder | undefined {
  const { app } = inputs.statefulSet;
  const consul = app.candidate ?? app;
  const container = pod.containers.find(
    it => it.name === consul.endpoint?.container,
  );
  // A container's start has whole seconds.
  const runsSince = Date.parse(container?.startedAt ?? '') + 1_000;
  if (container?.state !== 'running' || !(runsSince <= Date.parse(probe.at)))
    return undefined;
  const data = dataOf(inputs, pod, consul);
  return {
    nodeId: probe.nodeId ?? '',
    process: `${pod.uid}/${container.restartCount}`,
    ...(data && { data: { claimUid: data.claimUid, path: data.path } }),
  };
}

/** A node ID alone shows nothing, because `-node-id` can fix it. */
function hasKeptData(before: Holder, now: Holder): boolean {
  return (
    before.nodeId === now.nodeId &&
    (before.process === now.process ||
      (before.data !== undefined &&
        before.data.claimUid === now.data?.claimUid &&
        before.data.path === now.data.path))
  );
}

interface ClusterIdFinding {
  /** The record to keep if this is the app's data. */
  present: Recorded;
  /**
   * Absent if no ID is recorded.
   *
   * - `same`: the recorded ID.
   * - `restored`: another ID, on a server that had the recorded data.
   * - `replaced`: another ID, on servers that all started empty.
   */
  change?: 'same' | 'restored' | 'replaced';
}

/**
 * Compares the ID that the recorded servers show with the recorded one.
 *
 * @returns `undefined` while they show none, or while its origin is open.
 */
export function compareClusterId(
  { clusterId: before, servers }: RaftRecord,
  inputs: AppInputs,
): ClusterIdFinding | undefined {
  const isServer = ({ nodeId }: { nodeId?: string }) =>
    servers.some(it => it.nodeId === nodeId);
  const holdersAmong = (some: Witness[]) =>
    some.flatMap(witness => {
      const holder = holderOf(inputs, witness);
      // A restore of another cluster's backup removes the token that reads the node ID.
      const known = before?.holders.find(it => it.process === holder?.process);
      return (witness.probe.nodeId ? holder : known) ?? [];
    });
  const witnesses = witnessesOf(inputs).filter(
    it => isServer(it.probe) || holdersAmong([it]).some(isServer),
  );
  const id = agreedId(witnesses);
  const showing = holdersAmong(witnesses.filter(it => it.probe.clusterId));
  if (!id || showing.length === 0) return undefined;
  const present = { id, holders: showing };
  if (!before) return { present };
  const missingFrom = (seen: readonly Holder[]) =>
    before.holders.filter(it => seen.every(now => now.nodeId !== it.nodeId));
  if (id === before.id) {
    const holders = [...missingFrom(showing).filter(isServer), ...showing].sort(
      (a, b) => a.nodeId.localeCompare(b.nodeId),
    );
    return { present: { id, holders }, change: 'same' };
  }
  const seen = holdersAmong(witnesses);
  if (before.holders.some(it => seen.some(now => hasKeptData(it, now))))
    return { present, change: 'restored' };
  // A silent voter may be the one that kept its data.
  const isOpen = missingFrom(seen).some(({ nodeId }) =>
    servers.some(it => it.nodeId === nodeId && it.voter),
  );
  return isOpen ? undefined : { present, change: 'replaced' };
}

/**
 * The other ID that the servers show, if none of them can have had the recorded
 * data. This requires no node ID, which a cluster that rejects the token hides.
 */
export function idOfNewServers(
  { clusterId }: RaftRecord,
  inputs: AppInputs,
): string | undefined {
  const witnesses = witnessesOf(inputs);
  const id = agreedId(witnesses);
  if (!clusterId || !id || id === clusterId.id) return undefined;
  const processes = witnesses.map(it => holderOf(inputs, it)?.process);
  const mayHaveKept = clusterId.holders.some(
    ({ process, data }) =>
      processes.includes(process) ||
      inputs.claims.some(({ uid }) => uid === data?.claimUid),
  );
  return mayHaveKept ? undefined : id;
}

/** Whether the servers are a secondary datacenter, whose ID is that of its primary. */
export function isSecondary(inputs: AppInputs): boolean {
  return witnessesOf(inputs).some(it => it.probe.primaryDatacenter);
}
