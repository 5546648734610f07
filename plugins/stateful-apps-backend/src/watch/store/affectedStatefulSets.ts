import {
  ANNOTATION_BACKUP_CRONJOB,
  ResourceName,
} from '@stateful-apps/backstage-plugin-common';
import {
  copiedAppOf,
  FactsByResource,
  isGlob,
  matchesLabels,
  NodeFacts,
  originOfClaim,
  parseAsideClaim,
  PodFacts,
  releaseOf,
  statedName,
  StatefulSetFacts,
  VeleroRecordFacts,
  VeleroScope,
} from '@stateful-apps/backstage-plugin-common/internal';
import { maySelect, setNameOfClaim } from '@stateful-apps/engine/status';
import { Labels } from '../types';
import { DefaultClusterStore } from './DefaultClusterStore';
import { objectKey } from './keys';
import { claimStem } from './StoreIndexes';
import { isTemporaryPodOf, mayBeTemporary } from './temporaryPodNames';

type Finders = {
  [R in ResourceName]?: (
    store: DefaultClusterStore,
    facts: FactsByResource[R],
  ) => string[];
};

const FINDERS: Finders = {
  statefulsets: (store, set) => [
    set.uid,
    ...bySuccession(store, set.namespace, set.matchLabels),
  ],

  controllerrevisions: (_, { owner }) =>
    owner?.kind === 'StatefulSet' ? [owner.uid] : [],

  pods: (store, pod) =>
    pod.owner
      ? [...ownersOf([pod]), ...byReplicaName(store, pod)]
      : uidsOf(store.indexes.setsByNamespace.get(pod.namespace ?? '')),

  persistentvolumeclaims: (store, claim) => {
    const users = byClaim(store, claim.namespace, claim.name);
    const namesake =
      users.length === 0 &&
      store.find(
        'statefulsets',
        copiedAppOf(claim) ?? setNameOfClaim(claim) ?? '',
        claim.namespace,
      );
    return [
      ...(namesake ? [namesake.uid] : users),
      ...byDumpClaim(store, claim),
      ...(users.length === 0
        ? bySuccession(store, claim.namespace, claim.labels)
        : []),
    ];
  },

  persistentvolumes: (store, { claim }) =>
    claim
      ? [
          ...byClaim(store, claim.namespace, claim.name),
          ...byDumpClaim(store, claim),
        ]
      : [],

  volumesnapshots: (store, { namespace, claim }) =>
    claim ? byClaim(store, namespace, claim) : [],
  volumesnapshotclasses: store => uidsOf([...store.all('statefulsets')]),
  volumesnapshotcontents: (store, { snapshot: { namespace, name, uid } }) => {
    const snapshot = store.find('volumesnapshots', name, namespace);
    return snapshot?.claim && snapshot.uid === uid
      ? byClaim(store, namespace, snapshot.claim)
      : uidsOf(store.indexes.setsByNamespace.get(namespace));
  },
  schedules: byScope,
  backups: byScope,
  backupstoragelocations: store => uidsOf([...store.all('statefulsets')]),
  podvolumebackups: byRecord,
  datauploads: byRecord,
  nodes: byNode,

  events: (store, { involved, namespace }) => {
    switch (involved.kind) {
      case 'StatefulSet':
        return byUidOrName(store, 'statefulsets', involved, namespace);
      case 'Pod':
        return [
          ...byUidOrName(store, 'pods', involved, namespace),
          ...byTemporaryPod(store, namespace, involved.name),
        ];
      case 'PersistentVolumeClaim':
        return [
          ...byClaim(store, namespace, involved.name),
          ...byCopyClaim(store, namespace, involved.name),
        ];
      default:
        return [];
    }
  },

  storageclasses: (store, storageClass) => [
    ...uidsOf(store.indexes.setsOfClass(storageClass)),
    ...store.indexes.volumesByClass
      .get(storageClass.name)
      .flatMap(({ claim }) =>
        claim ? byClaim(store, claim.namespace, claim.name) : [],
      ),
  ],

  volumeattachments: (store, { persistentVolumeName }) => {
    const claim =
      persistentVolumeName &&
      store.find('persistentvolumes', persistentVolumeName)?.claim;
    return claim ? byClaim(store, claim.namespace, claim.name) : [];
  },

  poddisruptionbudgets: (store, { namespace, matchLabels }) =>
    bySelector(store, namespace, matchLabels),
  services: (store, { namespace, name, selector }) => [
    ...byService(store, namespace, name),
    ...(Object.keys(selector).length > 0
      ? bySelector(store, namespace, selector)
      : []),
  ],

  endpointslices: (store, { namespace, serviceName }) =>
    serviceName ? byService(store, namespace, serviceName) : [],
};

/**
 * The UIDs of the StatefulSets affected by a change to this object. An extra
 * one only costs an assessment, but a missing one leaves an outdated status on
 * screen. A resource without a finder affects its whole namespace.
 */
export function affectedStatefulSets<R extends ResourceName>(
  store: DefaultClusterStore,
  resource: R,
  facts: FactsByResource[R],
): string[] {
  return (
    FINDERS[resource]?.(store, facts) ??
    uidsOf(store.indexes.setsByNamespace.get(facts.namespace ?? ''))
  );
}

/** The name of the CronJob that an app's annotation names. */
export function backupCronJobOf(set: StatefulSetFacts): string | undefined {
  return statedName(set.annotations[ANNOTATION_BACKUP_CRONJOB])?.toLowerCase();
}

/** The StatefulSets of a Helm release to which a renamed one with these labels may leave its PVCs. */
function bySuccession(
  store: DefaultClusterStore,
  namespace: string | undefined,
  labels: Labels,
): string[] {
  if (!releaseOf(labels)) return [];
  return uidsOf(
    store.indexes.setsByNamespace
      .near(namespace ?? '', labels)
      .filter(set => matchesLabels(set, labels)),
  );
}

/** The apps whose CronJob writes to a PVC. */
function byDumpClaim(
  store: DefaultClusterStore,
  { namespace = '', name }: { namespace?: string; name: string },
): string[] {
  if (store.count('cronjobs') === 0) return [];
  return uidsOf(
    store.indexes.setsByNamespace
      .get(namespace)
      .filter(set =>
        store
          .find('cronjobs', backupCronJobOf(set) ?? '', namespace)
          ?.volumes.some(it => it.claimName === name),
      ),
  );
}

function uidsOf(sets: StatefulSetFacts[]): string[] {
  return sets.map(set => set.uid);
}

function ownersOf(pods: PodFacts[]): string[] {
  return pods.flatMap(({ owner }) =>
    owner?.kind === 'StatefulSet' ? [owner.uid] : [],
  );
}

/** The StatefulSet whose replica's name the pod has, if it is not the pod's owner. */
function byReplicaName(
  store: DefaultClusterStore,
  { name, namespace, owner }: PodFacts,
): string[] {
  const prefix = name.slice(0, name.lastIndexOf('-'));
  const set = store.find('statefulsets', prefix, namespace);
  return set && set.uid !== owner?.uid ? [set.uid] : [];
}

/** Without `matchExpressions`, and with labels that the app may add, this can match too many StatefulSets but never too few. */
function bySelector(
  store: DefaultClusterStore,
  namespace: string | undefined,
  selector: Readonly<Record<string, string>>,
): string[] {
  return uidsOf(
    store
      .setsIn(namespace ?? '', selector)
      .filter(set => maySelect(selector, set)),
  );
}

function byService(
  store: DefaultClusterStore,
  namespace: string | undefined,
  name: string,
): string[] {
  return uidsOf(store.indexes.setsByService.get(objectKey(namespace, name)));
}

/**
 * Matches by the PVC's users and by its name, because a PVC can exist without
 * its pod.
 */
function byClaim(
  store: DefaultClusterStore,
  namespace: string | undefined,
  name: string,
): string[] {
  const { podsByClaim, setsByClaim, setsByClaimStem } = store.indexes;
  const key = objectKey(namespace, name);
  const stem = objectKey(namespace, claimStem(name) ?? name);
  return [
    ...ownersOf(podsByClaim.get(key)),
    ...uidsOf(setsByClaim.get(key)),
    ...(parseAsideClaim(name)
      ? uidsOf(setsByClaim.get(objectKey(namespace, originOfClaim(name))))
      : []),
    ...uidsOf(setsByClaimStem.get(stem)),
  ];
}

function byScope(
  store: DefaultClusterStore,
  { scope: { namespaces } }: { scope: VeleroScope },
): string[] {
  return uidsOf(
    namespaces.length === 0 || namespaces.some(isGlob)
      ? [...store.all('statefulsets')]
      : namespaces.flatMap(it => store.indexes.setsByNamespace.get(it)),
  );
}

function byRecord(
  store: DefaultClusterStore,
  { claim }: VeleroRecordFacts,
): string[] {
  const { namespace, name } =
    store.get('persistentvolumeclaims', claim.uid) ?? claim;
  return byClaim(store, namespace, name);
}

/** StatefulSets with a pod on the node, or with a volume pinned to it. */
function byNode(
  store: DefaultClusterStore,
  { name, hostname = name }: NodeFacts,
): string[] {
  const { podsByNode, volumesByHost } = store.indexes;
  // Some storage drivers identify nodes by name, others by hostname.
  const volumes = [...new Set([name, hostname])].flatMap(host =>
    volumesByHost.get(host),
  );
  return [
    ...ownersOf(podsByNode.get(name)),
    ...volumes.flatMap(({ claim }) =>
      claim ? byClaim(store, claim.namespace, claim.name) : [],
    ),
  ];
}

function byCopyClaim(
  store: DefaultClusterStore,
  namespace: string | undefined,
  name: string,
): string[] {
  const claim = store.find('persistentvolumeclaims', name, namespace);
  const app = claim && copiedAppOf(claim);
  const set = app && store.find('statefulsets', app, namespace);
  return set ? [set.uid] : [];
}

function byTemporaryPod(
  store: DefaultClusterStore,
  namespace: string | undefined,
  name: string,
): string[] {
  // Most events are about other pods, and a namespace can have many StatefulSets.
  if (!mayBeTemporary(name)) return [];
  return uidsOf(
    store.indexes.setsByNamespace
      .get(namespace ?? '')
      .filter(set => isTemporaryPodOf(set, name)),
  );
}

function byUidOrName(
  store: DefaultClusterStore,
  resource: 'statefulsets' | 'pods',
  { uid, name }: { uid?: string; name: string },
  namespace: string | undefined,
): string[] {
  const object =
    (uid && store.get(resource, uid)) || store.find(resource, name, namespace);
  return object ? affectedStatefulSets(store, resource, object) : [];
}
