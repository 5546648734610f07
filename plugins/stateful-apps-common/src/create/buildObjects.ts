import type {
  Affinity,
  PersistentVolumeClaim,
  Service,
  ServicePort,
  Volume,
} from 'kubernetes-types/core/v1';
import { NOT_PRUNED } from '../kubernetes/argoCd';
import { AppOptions, ConsulOptions, PersistenceOptions } from '../model';
import { BuildContext } from './buildContext';
import { KubernetesObject, SecretNeed, SecretObject } from './manifests';

/**
 * Builds a required Secret with its values.
 *
 * @param values - plain ASCII text, by key.
 */
export function buildSecret(
  need: SecretNeed,
  values: Readonly<Record<string, string>>,
): SecretObject {
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name: need.name,
      namespace: need.namespace,
      labels: need.labels,
      // Git never has the Secret, yet it has the label that Argo CD may track.
      annotations: { ...need.annotations, ...NOT_PRUNED },
    },
    type: 'Opaque',
    data: Object.fromEntries(
      Object.entries(values).map(([key, value]) => [key, btoa(value)]),
    ),
  };
}

/**
 * The headless governing Service, which gives each pod its DNS name, and the
 * client Service.
 */
export function buildServices(
  context: BuildContext,
  ports: { members: ServicePort[]; clients: ServicePort[] },
  publishNotReadyAddresses: boolean,
): KubernetesObject[] {
  const service = { apiVersion: 'v1', kind: 'Service' } as const;
  const governing: Service['spec'] = {
    clusterIP: 'None',
    ...(publishNotReadyAddresses && { publishNotReadyAddresses }),
    selector: context.selector,
    ports: ports.members,
  };
  return [
    { ...service, metadata: context.meta(context.name), spec: governing },
    {
      ...service,
      metadata: context.meta(`${context.name}-client`),
      spec: { selector: context.selector, ports: ports.clients },
    },
  ];
}

/** A replica's data volume: a pod volume, a PVC template or neither. */
export function buildVolume(
  context: BuildContext,
  name: string,
  persistence: PersistenceOptions,
  /** Additional labels for the PVCs. */
  labels: Record<string, string> = {},
): { volumes: Volume[]; claimTemplates: PersistentVolumeClaim[] } {
  if (persistence.type === 'none') return { volumes: [], claimTemplates: [] };
  if (persistence.type === 'emptyDir') {
    return { volumes: [{ name, emptyDir: {} }], claimTemplates: [] };
  }
  const { storageClass, size, accessMode } = persistence;
  return {
    volumes: [],
    claimTemplates: [
      {
        // The API server adds these two fields. Without them, every apply would
        // be a change.
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: {
          name,
          ...context.claimMarks,
          labels: { ...context.claimMarks.labels, ...labels },
        },
        spec: {
          accessModes: [accessMode],
          ...(storageClass !== undefined && { storageClassName: storageClass }),
          resources: { requests: { storage: size } },
        },
      },
    ],
  };
}

type Claim = Extract<PersistenceOptions, { type: 'claim' }>;

/** Fills in the defaults of the PVC options. */
export function resolveClaim(claim: Partial<Claim>): Claim {
  return {
    type: 'claim',
    ...(claim.storageClass !== undefined && {
      storageClass: claim.storageClass,
    }),
    size: claim.size ?? '1Gi',
    accessMode: claim.accessMode ?? 'ReadWriteOnce',
  };
}

/** The `imagePullSecrets` of a pod, if the options name any. */
export function buildPullSecrets({ imagePullSecrets = [] }: AppOptions): {
  imagePullSecrets?: Array<{ name: string }>;
} {
  const names = [...new Set(imagePullSecrets)];
  return names.length > 0
    ? { imagePullSecrets: names.map(name => ({ name })) }
    : {};
}

/** Keeps an app's pods apart. */
export function buildAffinity(
  { selector }: BuildContext,
  { type, topologyKey }: ConsulOptions['antiAffinity'],
): Affinity | undefined {
  const term = { labelSelector: { matchLabels: selector }, topologyKey };
  switch (type) {
    case 'required':
      return {
        podAntiAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [term],
        },
      };
    case 'preferred':
      return {
        podAntiAffinity: {
          preferredDuringSchedulingIgnoredDuringExecution: [
            { weight: 100, podAffinityTerm: term },
          ],
        },
      };
    default:
      return undefined;
  }
}

/** Lets a drain evict one pod at a time. */
export function buildBudget(context: BuildContext): KubernetesObject {
  return {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: context.meta(context.name),
    spec: { maxUnavailable: 1, selector: { matchLabels: context.selector } },
  };
}
