import { AppRef, AppView } from '@stateful-apps/backstage-plugin-common';
import {
  ApiServerSpeed,
  AppInputs,
  canMount,
  ClaimFacts,
  EventFacts,
  matchesLabels,
  MemberProbe,
  NodeFacts,
  parseAsideClaim,
  PersistentVolumeFacts,
  PodFacts,
  ProviderProbe,
  resolveNodeAffinity,
  StatefulSetFacts,
  ToolInputs,
  VolumeUsageFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { knownAsOf, nominatedNode } from '@stateful-apps/engine/status';
import { Clock, isoTime } from '../lib/clock';
import { Probe, probeTargets } from '../probe/probeTargets';
import { ClusterStore, WatchedFreshness } from '../watch/types';
import { freshnessFor } from './freshnessFor';
import { neighborsOf } from './neighborsOf';

/** What an assessment draws on, besides the objects of the cluster. */
export interface AppSources {
  ref: AppRef;
  store: ClusterStore;
  freshness: WatchedFreshness[];
  clock: Pick<Clock, 'now'>;
  /** The newest probe of each pod, by pod uid. */
  probes: ReadonlyMap<string, Probe>;
  /** Whether this backend has yet to finish its first round of probes of the app. */
  isFirstRound?: boolean;
  /** When the API server last responded. */
  answeredAt?: string;
  probingOff?: string;
  apiServerSpeed?: ApiServerSpeed;
  causes?: AppInputs['causes'];
  snapshots?: AppInputs['snapshots'];
  rescuePods?: AppInputs['rescuePods'];
  /** The UIDs of those pods that Consul servers list as client agents. */
  clientsAmong?: (pods: PodFacts[]) => string[];
  /** Volume usage of these pods and their PVCs. */
  usageOf: (objects: Pick<AppInputs, 'pods' | 'claims'>) => VolumeUsageFacts[];
  usageUnknown?: string;
  isUsagePending?: boolean;
  /**
   * The stored history of the app's replicas, Raft log, repairs and backups.
   */
  memory: Pick<
    AppInputs,
    | 'history'
    | 'incarnations'
    | 'raft'
    | 'lineage'
    | 'outageClock'
    | 'replicationClock'
    | 'savedAt'
    | 'leftOut'
    | 'rebuild'
    | 'emptied'
    | 'discarded'
    | 'memberRecord'
    | 'claimRecord'
    | 'deletedClaims'
    | 'mustSurvive'
    | keyof ToolInputs
    | 'recovery'
    | 'restoreTrial'
    | 'restoreTests'
    | 'backups'
    | 'snapshotSchedule'
  >;
  defaultMetadata?: AppInputs['defaultMetadata'];
  previous?: AppView;
  /** Entities that the StatefulSet links to. */
  entityRefs: string[];
}

const MAX_EVENTS = 200;

/**
 * Kubernetes' documented limit of pods per namespace. `spec.replicas` can be
 * higher.
 */
const MAX_NAMES = 3000;

/**
 * The only place that reads the store, clock and probes for an assessment. It
 * passes on only what this backend has seen: no probes until each member has
 * been queried once, and the time at which the API server fell silent.
 */
export function gatherInputs(
  statefulSet: StatefulSetFacts,
  sources: AppSources,
): AppInputs {
  const { store, rescuePods = [] } = sources;
  const namespace = statefulSet.namespace ?? '';
  const pods = podsOf(statefulSet, store);
  const namesakes = namesakesOf(statefulSet, pods, store);
  const claims = claimsOf(statefulSet, pods, store);
  const persistentVolumes = volumesOf(statefulSet, claims, store);
  const { service, services, disruptionBudgets, siblings } = neighborsOf(
    statefulSet,
    pods,
    store,
  );
  const clientPods = clientPodsOf(statefulSet, pods, sources);
  const formerClaims = store.formerClaimsOf(statefulSet);
  const releaseClaims = store.releaseClaimsOf(statefulSet);
  const events = eventsOf(statefulSet, pods, claims, store);
  const now = isoTime(sources.clock);
  const knownAt = knownAsOf(sources.freshness, now, sources.answeredAt);
  const isProbePending =
    sources.isFirstRound &&
    probeTargets(sources.ref, statefulSet, pods).some(
      it => !sources.probes.has(it.podUid),
    );
  return {
    ref: sources.ref,
    now,
    ...(knownAt !== now && { silentSince: knownAt }),
    ...(isProbePending && { isProbePending }),
    statefulSet,
    pods,
    ...(namesakes.length > 0 && { namesakes }),
    ...(rescuePods.length > 0 && { rescuePods }),
    ...(formerClaims.length > 0 && { formerClaims }),
    ...(releaseClaims.length > 0 && { releaseClaims }),
    claims,
    persistentVolumes,
    nodes: nodesOf(pods, persistentVolumes, events, store),
    storageClasses: [...store.all('storageclasses')],
    volumeAttachments: persistentVolumes.flatMap(volume =>
      store.attachmentsOf(volume.name),
    ),
    controllerRevisions: store.revisionsOf(statefulSet.uid),
    disruptionBudgets,
    ...(services.length > 0 && { services }),
    ...(siblings.length > 0 && { siblings }),
    ...(service && { service }),
    endpointSlices: store.slicesOf(namespace, statefulSet.serviceName),
    events,
    freshness: freshnessFor(sources.freshness, {
      set: statefulSet,
      pods,
      claims,
    }),
    ...splitProbes(statefulSet, isProbePending ? new Map() : sources.probes),
    ...(clientPods.length > 0 && { clientPods }),
    ...(sources.apiServerSpeed && { apiServerSpeed: sources.apiServerSpeed }),
    ...(sources.probingOff && { probingOff: sources.probingOff }),
    ...(sources.causes && { causes: sources.causes }),
    ...(sources.snapshots && {
      snapshots: withSources(sources.snapshots, statefulSet, claims, store),
    }),
    usage: sources.usageOf({ pods, claims }),
    ...(sources.usageUnknown && { usageUnknown: sources.usageUnknown }),
    ...(sources.isUsagePending && { isUsagePending: true }),
    ...sources.memory,
    ...(sources.previous && { previous: sources.previous }),
    ...(sources.defaultMetadata && {
      defaultMetadata: sources.defaultMetadata,
    }),
    entityRefs: sources.entityRefs,
  };
}

function hasOnlyBuiltIn(
  probes: ReadonlyMap<string, Probe>,
): probes is ReadonlyMap<string, MemberProbe> {
  return [...probes.values()].every(({ kind }) => kind !== 'provider');
}

/** A provider's probes have a field of their own, so that `MemberProbe` keeps its kinds. */
function splitProbes(
  { app }: StatefulSetFacts,
  all: ReadonlyMap<string, Probe>,
): Pick<AppInputs, 'probes' | 'reports'> {
  if (!app.provider && hasOnlyBuiltIn(all)) return { probes: all };
  const probes = new Map<string, MemberProbe>();
  const reports = new Map<string, ProviderProbe>();
  for (const [uid, probe] of all) {
    if (probe.kind === 'provider') reports.set(uid, probe);
    else probes.set(uid, probe);
  }
  return { probes, ...(app.provider && { reports }) };
}

/** Searches the gossip of other apps only for agents whose role is open and who have not answered. */
function clientPodsOf(
  { app }: StatefulSetFacts,
  pods: PodFacts[],
  { probes, memory, clientsAmong }: AppSources,
): string[] {
  if (!clientsAmong || !(app.candidate ?? app).consul?.mayBeClient) return [];
  const silent = pods.filter(({ uid, ordinal = -1 }) => {
    const probe = probes.get(uid);
    const isKnown = memory.incarnations?.[ordinal]?.agent?.role === 'client';
    return !isKnown && probe?.kind === 'consul' && !probe.nodeId;
  });
  return silent.length > 0 ? clientsAmong(silent) : [];
}

/**
 * Includes orphans that the StatefulSet would adopt. An empty selector adopts
 * nothing.
 */
function podsOf(set: StatefulSetFacts, store: ClusterStore): PodFacts[] {
  const { matchLabels, matchExpressions } = set;
  const selects =
    Object.keys(matchLabels).length + (matchExpressions?.length ?? 0);
  const orphans = store
    .podsWithoutOwner(set.namespace ?? '')
    .filter(pod => selects > 0 && matchesLabels(set, pod.labels));
  return [...store.podsOf(set.uid), ...orphans];
}

/** Unrelated pods whose names prevent the controller from creating its own. */
function namesakesOf(
  { name, namespace, startOrdinal, replicas }: StatefulSetFacts,
  pods: PodFacts[],
  store: ClusterStore,
): PodFacts[] {
  if (pods.length >= replicas) return [];
  const own = new Set(pods.map(pod => pod.name));
  const length = Math.min(replicas, MAX_NAMES);
  return Array.from({ length }, (_, index) => index + startOrdinal)
    .map(ordinal => `${name}-${ordinal}`)
    .filter(each => !own.has(each))
    .flatMap(each => store.find('pods', each, namespace) ?? []);
}

function claimsOf(
  set: StatefulSetFacts,
  pods: PodFacts[],
  store: ClusterStore,
): ClaimFacts[] {
  const claims = new Map<string, ClaimFacts>();
  for (const claim of store.claimsNamedAfter(set)) claims.set(claim.uid, claim);
  // A volumeClaimTemplate overrides a pod volume of the same name.
  const shared = set.templateVolumes.filter(({ name }) =>
    set.claimTemplates.every(template => template.name !== name),
  );
  const mounted = [...pods.flatMap(pod => pod.volumes), ...shared];
  for (const { claimName } of mounted) {
    const claim =
      claimName &&
      store.find('persistentvolumeclaims', claimName, set.namespace);
    if (claim) claims.set(claim.uid, claim);
  }
  return [...claims.values()];
}

/**
 * Includes PersistentVolumes released by earlier PVCs, because they can be
 * bound again.
 */
function volumesOf(
  set: StatefulSetFacts,
  claims: ClaimFacts[],
  store: ClusterStore,
): PersistentVolumeFacts[] {
  const bound = claims.flatMap(
    ({ volumeName }) =>
      (volumeName && store.find('persistentvolumes', volumeName)) || [],
  );
  return [...new Set([...bound, ...store.volumesNamedAfter(set)])].map(
    volume =>
      volume.nodeSelectorTerms
        ? resolveNodeAffinity(volume, store.all('nodes'))
        : volume,
  );
}

/** Adds the snapshots that pending and future PVCs are filled from, which can be another app's. */
function withSources(
  snapshots: NonNullable<AppInputs['snapshots']>,
  { claimTemplates, namespace }: StatefulSetFacts,
  claims: ClaimFacts[],
  store: ClusterStore,
): AppInputs['snapshots'] {
  const sources = [...claims, ...claimTemplates].flatMap(
    ({ sourceSnapshot }) =>
      (sourceSnapshot &&
        store.find('volumesnapshots', sourceSnapshot, namespace)) ||
      [],
  );
  return sources.length > 0 ? { ...snapshots, sources } : snapshots;
}

/** The nodes that pods are on or are nominated for, or that volumes are pinned to. */
function nodesOf(
  pods: PodFacts[],
  volumes: PersistentVolumeFacts[],
  events: EventFacts[],
  store: ClusterStore,
): NodeFacts[] {
  const nodes = new Map<string, NodeFacts>();
  const add = (node: NodeFacts | undefined) => {
    if (node) nodes.set(node.uid, node);
    return node !== undefined;
  };
  for (const { nodeName } of pods) {
    if (nodeName) add(store.find('nodes', nodeName));
  }
  if (pods.some(it => !it.nodeName))
    for (const name of events.flatMap(it => nominatedNode(it) ?? []))
      add(store.find('nodes', name));
  for (const host of new Set(volumes.flatMap(it => it.pinnedToNodes ?? []))) {
    // A node's name is nearly always its hostname, which avoids a full scan.
    if (add(store.find('nodes', host))) continue;
    for (const node of store.all('nodes')) {
      if (node.hostname === host) add(node);
    }
  }
  // The nodes that a network disk allows matter only while a pod waits for one.
  const limited = pods.some(it => !it.nodeName)
    ? volumes.filter(it => it.nodeAffinity)
    : [];
  for (const volume of limited)
    store
      .nodes()
      .filter(it => canMount(volume, it))
      .forEach(add);
  return [...nodes.values()];
}

/**
 * Newest last. Includes events of earlier pods of the same name, which explain
 * a replacement.
 */
function eventsOf(
  set: StatefulSetFacts,
  pods: PodFacts[],
  claims: ClaimFacts[],
  store: ClusterStore,
): EventFacts[] {
  const namespace = set.namespace ?? '';
  const events = [
    ...store.eventsOf(set.uid),
    ...pods.flatMap(pod => store.eventsAbout('Pod', namespace, pod.name)),
    ...store.temporaryPodEventsOf(set),
    ...[...claims, ...store.copyClaimsOf(set)].flatMap(claim =>
      store.eventsOf(claim.uid),
    ),
    // The staging pod of a restore has the name of its PVC.
    ...claims.flatMap(({ name }) =>
      parseAsideClaim(name) ? store.eventsAbout('Pod', namespace, name) : [],
    ),
  ];
  return events
    .map(event => ({ event, at: event.lastTimestamp ?? '' }))
    .sort((a, b) => Number(a.at > b.at) - Number(a.at < b.at))
    .slice(-MAX_EVENTS)
    .map(({ event }) => event);
}
