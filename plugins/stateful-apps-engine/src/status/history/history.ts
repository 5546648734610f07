import {
  AppInputs,
  asTextMap,
  ClaimedData,
  DetectedApp,
  IdentityChange,
  IdentityIncarnation,
  IdentityIncarnations,
  PodFacts,
} from '../../common';
import { completeSet } from '../completeSet';
import { buildSlots } from '../createContext';
import { isReady, wasReady } from '../identityState';
import { mergeMemory, readMemory } from '../observed/memberMemory';
import { observeAgent } from '../observed/observeAgent';
import { claimedDirectory } from '../volumes/dataLocation';

/** Only a server with a leader knows the current voters. */
function votes({ probes }: AppInputs, nodeId: string): boolean {
  return [...probes.values()].some(
    probe =>
      probe.kind === 'consul' &&
      probe.leader &&
      probe.raftServers?.some(
        server => server.nodeId === nodeId && server.voter,
      ),
  );
}

/**
 * What a pod shows of its replica's service. A member can be ready before its
 * cluster has formed, so its own report is kept apart.
 */
export function signsOfService(
  { probes, reports }: AppInputs,
  pod: PodFacts,
): Pick<IdentityIncarnation, 'wasReady' | 'hadLeader'> {
  const probe = probes.get(pod.uid);
  const hadLeader =
    (probe?.kind === 'consul' && probe.leader) ||
    reports?.get(pod.uid)?.report?.hasLeader ||
    pod.patroni?.state === 'running';
  const hasBeenReady =
    isReady(pod) || (pod.phase === 'Running' && wasReady(pod));
  return {
    ...(hasBeenReady && { wasReady: true }),
    ...(hadLeader && { hadLeader: true }),
  };
}

/**
 * Uses the directory that the server reports, because the pod template may have
 * changed.
 */
export function dataOf(
  { claims, probes }: AppInputs,
  pod: PodFacts,
  { data, endpoint }: DetectedApp,
): ClaimedData | undefined {
  const probe = probes.get(pod.uid);
  const config = probe?.kind === 'consul' ? probe.config : undefined;
  if (!config?.dataDir || config.devMode || !endpoint) return undefined;
  const directory = claimedDirectory(pod, {
    container: endpoint.container,
    path: config.dataDir,
    imageVolume: data?.imageVolume,
  });
  const claim = claims.find(({ name }) => name === directory?.claim);
  return directory && claim && { ...directory, claimUid: claim.uid };
}

/**
 * A grace period of 0 proves nothing: the kubelet also sets it once all
 * containers have exited.
 */
function endingOf(
  { nodes }: AppInputs,
  pod: PodFacts,
): Pick<IdentityIncarnation, 'wasTerminating'> {
  if (!pod.deletionGracePeriodSeconds) return {};
  const node = nodes.find(({ name }) => name === pod.nodeName);
  return { wasTerminating: node?.ready !== 'Unknown' };
}

/**
 * The current pod, PVCs and node ID of a replica, as far as they are visible.
 */
function incarnationOf(
  inputs: AppInputs,
  pod: PodFacts,
  app: DetectedApp,
): IdentityIncarnation {
  const claimUids: Record<string, string> = {};
  for (const volume of pod.volumes) {
    const claim = inputs.claims.find(item => item.name === volume.claimName);
    if (claim) claimUids[volume.name] = claim.uid;
  }
  const probe = inputs.probes.get(pod.uid);
  const nodeId =
    probe?.kind === 'consul' && !probe.isClient ? probe.nodeId : undefined;
  const data = nodeId && dataOf(inputs, pod, app);
  const agent = observeAgent(inputs, { ordinal: pod.ordinal ?? -1, pod });
  // The bare fact that a server is a server is only news if the template leaves it open.
  const isNews =
    agent?.config || agent?.role === 'client' || app.consul?.mayBeClient;
  const gracePeriodSeconds = Math.max(
    pod.terminationGracePeriodSeconds ?? 0,
    pod.deletionGracePeriodSeconds ?? 0,
  );
  const node = inputs.nodes.find(({ name }) => name === pod.nodeName);
  return {
    podUid: pod.uid,
    ...readMemory(inputs, pod),
    ...(pod.nodeName && { nodeName: pod.nodeName }),
    ...(node?.providerId && { providerId: node.providerId }),
    claimUids: asTextMap(claimUids, { entries: 128, valueLength: 128 }),
    ...(pod.volumes.some(volume => volume.claimName) && { hasClaims: true }),
    ...(nodeId && { nodeId }),
    ...(data && { data }),
    ...(agent && isNews && { agent }),
    ...(nodeId && votes(inputs, nodeId) && { hasVoted: true }),
    ...signsOfService(inputs, pod),
    ...(gracePeriodSeconds > 0 && { gracePeriodSeconds }),
    ...endingOf(inputs, pod),
  };
}

/** The watch on PVCs can be ahead of that on pods, and show the next pod's PVC beside this one. */
function withOwnClaims(
  inputs: AppInputs,
  pod: PodFacts,
  before?: IdentityIncarnation,
): AppInputs {
  const { startTime, creationTimestamp = '' } = pod;
  if (before?.podUid !== pod.uid || !startTime) return inputs;
  const claims = pod.volumes.flatMap(({ name, claimName }) => {
    const claim = inputs.claims.find(it => it.name === claimName);
    const at = claim?.creationTimestamp ?? '';
    const isSuccessor =
      name in before.claimUids &&
      before.claimUids[name] !== claim?.uid &&
      at > startTime &&
      at > creationTimestamp;
    return claim && !isSuccessor ? claim : [];
  });
  return { ...inputs, claims };
}

/** What one observation adds to the history. */
export interface NextHistory {
  /** Pass this to the next call. It is the same object if nothing changed. */
  incarnations: IdentityIncarnations;
  /**
   * New changes, and earlier ones with new details (a PVC, a Consul node ID).
   * Each replaces the stored change with the same ordinal and `to.podUid`.
   */
  changes: IdentityChange[];
}

/** The first host counts, because a cloud can give its node's name to a new instance. */
function hostOf(
  before: IdentityIncarnation,
  seen: IdentityIncarnation,
): Pick<IdentityIncarnation, 'providerId'> {
  const providerId = before.providerId ?? seen.providerId;
  return providerId ? { providerId } : {};
}

/**
 * Fills gaps in the current observation from the previous one of the same pod.
 */
function merge(
  before: IdentityIncarnation | undefined,
  seen: IdentityIncarnation,
): IdentityIncarnation {
  const agent = seen.agent ?? before?.agent;
  const lasting = {
    ...mergeMemory(seen, before),
    ...(agent && { agent }),
    ...((seen.wasReady || before?.wasReady) && { wasReady: true }),
    ...((seen.hadLeader || before?.hadLeader) && { hadLeader: true }),
    ...(!seen.wasReady && before?.wasScaledAway && { wasScaledAway: true }),
  };
  if (before?.podUid !== seen.podUid) return { ...seen, ...lasting };
  const nodeName = seen.nodeName ?? before.nodeName;
  const nodeId = seen.nodeId ?? before.nodeId;
  const same = nodeId === before.nodeId ? before : undefined;
  const hasVoted = seen.hasVoted ?? same?.hasVoted;
  const data = seen.data ?? same?.data;
  const wasTerminating = seen.wasTerminating ?? before.wasTerminating;
  const gracePeriodSeconds = Math.max(
    seen.gracePeriodSeconds ?? 0,
    before.gracePeriodSeconds ?? 0,
  );
  return {
    podUid: seen.podUid,
    ...(nodeName && { nodeName }),
    ...hostOf(before, seen),
    claimUids: Object.assign(
      Object.create(null),
      before.claimUids,
      seen.claimUids,
    ),
    ...(seen.hasClaims && { hasClaims: true }),
    ...(nodeId && { nodeId }),
    ...(data && { data }),
    ...lasting,
    ...(hasVoted && { hasVoted }),
    ...(gracePeriodSeconds > 0 && { gracePeriodSeconds }),
    ...(wasTerminating && { wasTerminating }),
  };
}

function isSame(
  a: IdentityIncarnation | undefined,
  b: IdentityIncarnation,
): boolean {
  if (!a) return false;
  const keys = Object.keys(b.claimUids);
  return (
    a.podUid === b.podUid &&
    a.nodeName === b.nodeName &&
    a.providerId === b.providerId &&
    a.nodeId === b.nodeId &&
    a.data?.claimUid === b.data?.claimUid &&
    a.data?.path === b.data?.path &&
    a.hasClaims === b.hasClaims &&
    a.hasVoted === b.hasVoted &&
    a.wasReady === b.wasReady &&
    a.hadLeader === b.hadLeader &&
    JSON.stringify(mergeMemory(a)) === JSON.stringify(mergeMemory(b)) &&
    a.wasScaledAway === b.wasScaledAway &&
    !a.wasTerminating === !b.wasTerminating &&
    a.gracePeriodSeconds === b.gracePeriodSeconds &&
    a.goneAt === b.goneAt &&
    JSON.stringify(a.agent) === JSON.stringify(b.agent) &&
    keys.length === Object.keys(a.claimUids).length &&
    keys.every(key => a.claimUids[key] === b.claimUids[key])
  );
}

/** Changes are kept by the hundred, and only the latest observation of an agent is needed. */
function withoutAgent({
  agent: _,
  ...incarnation
}: IdentityIncarnation): IdentityIncarnation {
  return incarnation;
}

/** A pod that the StatefulSet has orphaned can still be deleted with a long grace period. */
function withOrphansGrace(
  incarnations: IdentityIncarnations,
  { pods, namesakes = [] }: AppInputs,
): IdentityIncarnations {
  let result = incarnations;
  for (const pod of [...pods, ...namesakes]) {
    const { ordinal = -1, deletionGracePeriodSeconds: seconds = 0 } = pod;
    const last = incarnations[ordinal];
    if (last?.podUid === pod.uid && seconds > (last.gracePeriodSeconds ?? 0)) {
      result = {
        ...result,
        [ordinal]: { ...last, gracePeriodSeconds: seconds },
      };
    }
  }
  return result;
}

/**
 * Records when a pod was first seen to be gone, because its replacement may
 * take long.
 */
function withEnds(
  incarnations: IdentityIncarnations,
  { pods, namesakes = [], now }: AppInputs,
): IdentityIncarnations {
  // A pod that the StatefulSet has orphaned keeps running under its name.
  const uids = new Set([...pods, ...namesakes].map(({ uid }) => uid));
  const ended = Object.entries(incarnations).filter(
    ([, { podUid, goneAt }]) => !goneAt && !uids.has(podUid),
  );
  if (ended.length === 0) return incarnations;
  const noted = ended.map(
    ([ordinal, last]) => [ordinal, { ...last, goneAt: now }] as const,
  );
  return { ...incarnations, ...Object.fromEntries(noted) };
}

/** Marks the replicas that were scaled away, because their return is no outage. */
function withScaleDown(
  incarnations: IdentityIncarnations,
  { statefulSet: { startOrdinal, replicas } }: AppInputs,
): IdentityIncarnations {
  let result = incarnations;
  for (const [ordinal, last] of Object.entries(incarnations)) {
    const isDesired = Number(ordinal) < startOrdinal + replicas;
    if (!isDesired && last.goneAt && !last.wasScaledAway)
      result = { ...result, [ordinal]: { ...last, wasScaledAway: true } };
  }
  return result;
}

/**
 * Derives pod replacements from successive observations. An observation without
 * a live watch on pods changes nothing. A replica without a pod keeps its last
 * incarnation, with the time at which it ended.
 *
 * @param previous - the result of the previous call; `{}` at first.
 * @param inputs - the observation, with the history so far.
 */
export function nextHistory(
  previous: IdentityIncarnations,
  inputs: AppInputs,
): NextHistory {
  const pods = inputs.freshness.find(item => item.resource === 'pods');
  if (pods?.state !== 'live') return { incarnations: previous, changes: [] };

  const { app } = completeSet(inputs, buildSlots(inputs));
  const changes: IdentityChange[] = [];
  let incarnations = previous;
  for (const pod of inputs.pods) {
    const { ordinal } = pod;
    if (ordinal === undefined || pod.owner?.uid !== inputs.statefulSet.uid) {
      continue;
    }
    const before = incarnations[ordinal];
    const to = merge(
      before,
      incarnationOf(withOwnClaims(inputs, pod, before), pod, app),
    );
    if (isSame(before, to)) continue;
    incarnations = { ...incarnations, [ordinal]: to };
    if (!before) continue;
    if (before.podUid !== to.podUid) {
      changes.push({
        ordinal,
        at: inputs.now,
        from: withoutAgent(before),
        to: withoutAgent(to),
      });
      continue;
    }
    const known = inputs.history.find(
      change => change.ordinal === ordinal && change.to.podUid === to.podUid,
    );
    if (known) changes.push({ ...known, to: withoutAgent(to) });
  }
  incarnations = withOrphansGrace(incarnations, inputs);
  incarnations = withScaleDown(withEnds(incarnations, inputs), inputs);
  return { incarnations, changes };
}
