import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { ApiServerClient, UpstreamRequest } from '../apiServer/ApiServerClient';
import { isTlsVerified } from '../apiServer/connection';
import { getObject } from '../apiServer/objects';
import { authProviderOf, ClusterSettings } from '../config/clusterSettings';
import { WriteUse } from '../config/writeSettings';

const TIMEOUT_MS = 10_000;

const TRANSIENT = ['timeout', 'unreachable', 'server-error', 'throttled'];

const variableSchema = z.object({
  name: z.string(),
  valueFrom: z
    .object({
      secretKeyRef: z.object({ name: z.string(), key: z.string() }).optional(),
    })
    .optional(),
});

const volumeSchema = z.object({
  name: z.string().optional(),
  secret: z
    .object({
      secretName: z.string(),
      items: z
        .array(z.object({ key: z.string(), path: z.string() }))
        .optional(),
    })
    .optional(),
});

const podSchema = z.object({
  metadata: z.object({
    uid: z.string(),
    ownerReferences: z
      .array(z.object({ kind: z.string(), name: z.string() }))
      .default([]),
  }),
  spec: z.object({
    hostNetwork: z.boolean().optional(),
    containers: z
      .array(
        z.object({
          name: z.string(),
          env: z.array(variableSchema).default([]),
        }),
      )
      .default([]),
    volumes: z.array(volumeSchema).default([]),
  }),
});

const secretSchema = z.object({ data: z.record(z.string(), z.string()) });

export interface ClusterTarget {
  cluster: ClusterDetails;
  settings: ClusterSettings;
}

export interface ServerRef {
  namespace: string;
  /** Its StatefulSet. */
  app: string;
  pod: string;
  uid: string;
}

/** Whether a failure reveals nothing about a Secret or the permission to read it. */
export function isTransient(error: unknown): boolean {
  return error instanceof GatewayError && TRANSIENT.includes(error.reason);
}

/** A lookup is shared by many callers, so its requests have their own deadline. */
export function lookupRequest(
  { cluster, settings }: ClusterTarget,
  use: WriteUse,
): Omit<UpstreamRequest, 'segments' | 'headers'> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  return { cluster, settings, use, headTimeoutMs: TIMEOUT_MS, signal };
}

/** Gets the pods and Secrets of one namespace. Throws unless the API server is verified. */
export async function openNamespace(
  client: ApiServerClient,
  { cluster, settings }: ClusterTarget,
  use: WriteUse,
  namespace: string,
): Promise<(resource: 'pods' | 'secrets', name: string) => Promise<unknown>> {
  if (
    authProviderOf(cluster) === 'localKubectlProxy' ||
    !isTlsVerified(await client.connect({ cluster, settings, use }))
  ) {
    throw new Error(
      "The API server's certificate is not verified. Set the cluster's https:// address and caData, without skipTLSVerify.",
    );
  }
  return (resource, name) =>
    getObject(client, {
      ...lookupRequest({ cluster, settings }, use),
      segments: ['api', 'v1', 'namespaces', namespace, resource, name],
      headers: { accept: 'application/json', 'accept-encoding': 'identity' },
      isSecret: resource === 'secrets',
    });
}

/** The pod's spec, if it is the expected pod and a token may go to it. */
export function trustedSpec(
  object: unknown,
  { app, uid }: ServerRef,
): z.infer<typeof podSchema>['spec'] | undefined {
  const { data: pod } = podSchema.safeParse(object);
  if (pod?.metadata.uid !== uid) return undefined;
  // A port-forward to such a pod ends on the node, where anything may listen.
  if (pod.spec.hostNetwork) return undefined;
  const isOwned = pod.metadata.ownerReferences.some(
    ({ kind, name }) => kind === 'StatefulSet' && name === app,
  );
  return isOwned ? pod.spec : undefined;
}

/** One value of a Secret. Throws if either is missing. */
export function secretValue(
  secret: unknown,
  { namespace, name, key }: Record<'namespace' | 'name' | 'key', string>,
): { at: string; text: string } {
  if (secret === undefined) throw new Error(`Secret ${name} is missing.`);
  const value = secretSchema.safeParse(secret).data?.data[key] ?? '';
  const text = Buffer.from(value, 'base64').toString().trim();
  if (!text) throw new Error(`Secret ${name} has no key ${key}.`);
  return { at: `Secret ${namespace}/${name}`, text };
}
