import { AppInputs, projectObject, RESOURCE_NAMES } from '../common';

const NOW = '2026-11-22T10:00:00Z';
const EARLIER = '2026-11-20T10:00:00Z';
const HOST = 'kubernetes.io/hostname';

function project(resource, name, { metadata = {}, ...rest }) {
  return projectObject(resource, {
    ...rest,
    metadata: {
      namespace: 'course',
      uid: name,
      creationTimestamp: EARLIER,
      ...metadata,
      name,
    },
  });
}

/** A StatefulSet with all pods ready, each on the node of its local volumes. */
export function runningApp(
  set,
  others = [],
  nodeOf = ordinal => ordinal,
): AppInputs {
  const { name } = set.metadata;
  const { replicas = 1, template, serviceName } = set.spec;
  const revision = `${name}-a`;
  const claims = [];
  const persistentVolumes = [];
  const pods = Array.from({ length: replicas }, (_, ordinal) => {
    const pod = `${name}-${ordinal}`;
    const nodeName = `node-${nodeOf(ordinal)}`;
    const volumes = [
      ...(set.spec.volumeClaimTemplates ?? []).map(({ metadata }) => ({
        name: metadata.name,
        persistentVolumeClaim: { claimName: `${metadata.name}-${pod}` },
      })),
      ...(template.spec.volumes ?? []),
    ].filter(
      (it, index, all) =>
        all.findIndex(other => other.name === it.name) === index,
    );
    for (const { claimName } of volumes.flatMap(
      it => it.persistentVolumeClaim ?? [],
    )) {
      const capacity = set.spec.volumeClaimTemplates?.[0]?.spec?.resources
        .requests ?? { storage: '1Gi' };
      const volumeName = `pvc-${claimName}`;
      claims.push(
        project('persistentvolumeclaims', claimName, {
          spec: {
            volumeName,
            storageClassName: 'disk',
            accessModes: ['ReadWriteOnce'],
          },
          status: { phase: 'Bound', capacity },
        }),
      );
      persistentVolumes.push({
        ...project('persistentvolumes', volumeName, {
          spec: {
            csi: {},
            capacity,
            persistentVolumeReclaimPolicy: 'Delete',
            claimRef: { namespace: 'course', name: claimName },
          },
        }),
        pinnedToNodes: [nodeName],
      });
    }
    return project('pods', pod, {
      metadata: {
        labels: {
          ...template.metadata.labels,
          'controller-revision-hash': revision,
        },
      },
      spec: { ...template.spec, nodeName, volumes },
      status: {
        phase: 'Running',
        conditions: [
          { type: 'Ready', status: 'True', lastTransitionTime: EARLIER },
        ],
        containerStatuses: template.spec.containers.map(it => ({
          name: it.name,
          ready: true,
          state: { running: {} },
        })),
      },
    });
  });
  const all = (kind, resource) =>
    others
      .filter(it => it.kind === kind)
      .map(it => project(resource, it.metadata.name, it));
  const services = all('Service', 'services');
  return {
    ref: { cluster: 'one', namespace: 'course', name },
    now: NOW,
    statefulSet: project('statefulsets', name, {
      ...set,
      status: {
        replicas,
        readyReplicas: replicas,
        observedGeneration: 0,
        currentRevision: revision,
        updateRevision: revision,
      },
    }),
    pods,
    claims,
    persistentVolumes,
    nodes: Array.from({ length: replicas + 2 }, (_, index) =>
      project('nodes', `node-${index}`, {
        metadata: { labels: { [HOST]: `node-${index}` } },
        status: { conditions: [{ type: 'Ready', status: 'True' }] },
      }),
    ),
    storageClasses: [
      project('storageclasses', 'disk', { allowVolumeExpansion: true }),
    ],
    controllerRevisions: [
      project('controllerrevisions', revision, {
        revision: 1,
        data: { spec: { template } },
      }),
    ],
    disruptionBudgets: all('PodDisruptionBudget', 'poddisruptionbudgets'),
    service: services.find(it => it.name === serviceName),
    services: services.filter(it => it.name !== serviceName),
    freshness: RESOURCE_NAMES.map(resource => ({
      resource,
      state: 'live',
      since: EARLIER,
    })),
    probes: new Map(),
    claimUsers: [],
    volumeAttachments: [],
    endpointSlices: [],
    events: [],
    usage: [],
    history: [],
    entityRefs: [],
  };
}

export const LABELS = { app: 'db' };

/** A running app named `db`. `claims` and `emptyDirs` map volume names to mount paths. */
export function chartApp({
  replicas = 1,
  image = 'example/db',
  claims = { data: '/data' },
  emptyDirs = {},
  env = {},
  container = {},
  sidecars = [],
  pod = {},
  spec = {},
  metadata = {},
  others = [],
  nodeOf = undefined,
} = {}): AppInputs {
  const main = {
    name: 'db',
    image,
    readinessProbe: { tcpSocket: { port: 1 } },
    env: Object.entries(env).map(([name, value]) => ({ name, value })),
    volumeMounts: Object.entries({ ...claims, ...emptyDirs }).flatMap(
      ([name, paths]) => [paths].flat().map(mountPath => ({ name, mountPath })),
    ),
    ...container,
  };
  const volumes = Object.keys(emptyDirs).map(name => ({ name, emptyDir: {} }));
  const set = {
    metadata: { name: 'db', ...metadata },
    spec: {
      replicas,
      serviceName: 'db',
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: LABELS },
      template: {
        metadata: { labels: LABELS },
        spec: { containers: [main, ...sidecars], volumes, ...pod },
      },
      volumeClaimTemplates: Object.keys(claims).map(name => ({
        metadata: { name },
      })),
      ...spec,
    },
  };
  return runningApp(set, others, nodeOf);
}

export const service = (name, spec) => ({
  kind: 'Service',
  metadata: { name },
  spec,
});

export const budget = (limit, disruptionsAllowed = 0) => ({
  kind: 'PodDisruptionBudget',
  metadata: { name: 'db' },
  spec: { selector: { matchLabels: LABELS }, ...limit },
  status: { disruptionsAllowed },
});

export const annotated = (key, value) => ({
  annotations: { [`stateful-apps.io/${key}`]: value },
});

export const PEERS = { PEERS: 'db-0.db,db-1.db,db-2.db' };

export const NO_PROBE = { readinessProbe: undefined };

export const ON_DELETE = { updateStrategy: { type: 'OnDelete' } };

/** The sentences of the prechecks that refuse a plan. */
export const refusalOf = plan =>
  plan.guards
    .filter(it => it.outcome !== 'pass')
    .map(it => it.sentence)
    .join(' ');

export function makeUnready(
  { pods, now }: AppInputs,
  ...ordinals: number[]
): void {
  for (const ordinal of ordinals)
    pods[ordinal].conditions = [
      { type: 'Ready', status: 'False', lastTransitionTime: now },
    ];
}
