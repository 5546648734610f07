import type {
  PersistentVolumeClaim,
  Service,
  ServicePort,
  Volume,
} from 'kubernetes-types/core/v1';
import { PersistenceOptions } from '../model';
import { BuildContext } from './buildContext';
import { KubernetesObject, SecretNeed, SecretObject } from './manifests';

/**
 * The Secret that was asked for, with its values.
 *
 * @param values - by key, as plain text of ASCII characters.
 * @public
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
      ...(need.annotations && { annotations: need.annotations }),
    },
    type: 'Opaque',
    data: Object.fromEntries(
      Object.entries(values).map(([key, value]) => [key, btoa(value)]),
    ),
  };
}

/**
 * The governing Service, which is headless and gives each identity its DNS
 * name, and the one for clients.
 *
 * @internal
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

/**
 * The volume of an identity's data: an entry of the pod's volumes or a claim
 * template, or neither.
 *
 * @internal
 */
export function buildVolume(
  context: BuildContext,
  name: string,
  persistence: PersistenceOptions,
  /** On claims, beside what all that is created has. */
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
        // The API server adds these two; without them each apply would change the set.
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

/** A claim with every choice made. @internal */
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
