import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import { isOurs } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { ApiServerClient } from '../apiServer/ApiServerClient';
import { isTlsVerified } from '../apiServer/connection';
import { getObject } from '../apiServer/objects';
import {
  authProviderOf,
  ClusterSettings,
  consulAccessFor,
} from '../config/clusterSettings';
import { ConsulAccess } from '../config/consulAccess';
import { TextSetting } from '../config/secretSetting';

/** Cache lifetime: a changed Secret takes effect within this time. */
const TTL_MS = 60_000;
const RETRY_MS = 5_000;
/** Entries of pods that are no longer queried are dropped after this time. */
const IDLE_MS = 10 * 60_000;
const TIMEOUT_MS = 10_000;

/** Failures that reveal nothing about the Secret or the permission to read it. */
const TRANSIENT = ['timeout', 'unreachable', 'server-error', 'throttled'];

/** The same in every created app that has TLS. */
const HTTPS_PORT = 8501;
const SERVER_NAME = 'server.dc1.consul';

const podSchema = z.object({
  metadata: z.object({
    uid: z.string(),
    ownerReferences: z
      .array(z.object({ kind: z.string(), name: z.string() }))
      .default([]),
  }),
  spec: z.object({
    hostNetwork: z.boolean().optional(),
    volumes: z
      .array(
        z.object({ secret: z.object({ secretName: z.string() }).optional() }),
      )
      .default([]),
  }),
});

const secretSchema = z.object({ data: z.record(z.string(), z.string()) });

interface Target {
  cluster: ClusterDetails;
  settings: ClusterSettings;
}

interface Server {
  namespace: string;
  /** Its StatefulSet. */
  app?: string;
  pod: string;
  uid: string;
}

interface Lookup {
  access?: ConsulAccess;
  /** Why the Secrets could not be read. Set only for apps that were created here. */
  problem?: GatewayError;
}

interface Entry {
  expiresAt: number;
  lookup: Promise<Lookup>;
  /** The last result. It stays in use only during a transient failure. */
  access?: ConsulAccess;
  /** Whether the pod was ever seen to be that of an app created here. */
  isCreatedHere?: boolean;
}

/** Whether the gateway may read the Secrets of apps that were created in a namespace. */
export function usesAppSecrets(
  { create }: ClusterSettings,
  namespace: string,
): boolean {
  return create?.useAppSecrets === true && create.namespaces.has(namespace);
}

/**
 * Gets the ACL token and CA of a Consul cluster that was created here from its
 * own Secrets, with the create credential.
 *
 * The Secrets' names follow from the StatefulSet's name, never from an
 * annotation. A token goes only to a pod that already mounts its Secret, so no
 * pod learns anything new.
 */
export class AppSecrets {
  readonly #entries = new Map<string, Entry>();

  constructor(
    private readonly client: ApiServerClient,
    private readonly now: () => number = Date.now,
  ) {}

  /** The settings, with an entry for this one pod's app unless the configuration has one. */
  async settingsFor(
    target: Target,
    server: Server,
  ): Promise<{ settings: ClusterSettings; problem?: GatewayError }> {
    const { settings } = target;
    const { namespace, app } = server;
    if (!app || consulAccessFor(settings, server)) return { settings };
    if (!usesAppSecrets(settings, namespace)) return { settings };
    const { access, problem } = await this.#cached(target, { ...server, app });
    return access
      ? { settings: { ...settings, consul: [...settings.consul, access] } }
      : { settings, problem };
  }

  #cached(target: Target, server: Required<Server>): Promise<Lookup> {
    const cluster = target.cluster.name;
    const { namespace, app, pod, uid } = server;
    const key = JSON.stringify([cluster, namespace, app, pod, uid]);
    const previous = this.#entries.get(key);
    if (previous && previous.expiresAt > this.now()) return previous.lookup;
    if (!previous) this.#prune();
    const entry: Entry = {
      expiresAt: this.now() + TTL_MS,
      access: previous?.access,
      isCreatedHere: previous?.isCreatedHere,
      lookup: this.#read(target, server, () => {
        entry.isCreatedHere = true;
      }).then(
        access => {
          entry.access = access;
          return { access };
        },
        (error: Error) => {
          entry.expiresAt = this.now() + RETRY_MS;
          const isTransient =
            error instanceof GatewayError && TRANSIENT.includes(error.reason);
          if (!isTransient) entry.access = undefined;
          // The Secrets are irrelevant to other apps, such as a Helm release.
          if (!entry.isCreatedHere) return {};
          const problem = new GatewayError(
            'unreadable',
            `The ACL token of ${namespace}/${app} cannot be read with the credential of statefulApps.create.clusters: ${error.message}`,
          );
          return { access: entry.access, problem };
        },
      ),
    };
    this.#entries.set(key, entry);
    return entry.lookup;
  }

  #prune(): void {
    const oldest = this.now() - IDLE_MS;
    for (const [key, { expiresAt }] of this.#entries) {
      if (expiresAt < oldest) this.#entries.delete(key);
    }
  }

  async #read(
    { cluster, settings }: Target,
    server: Required<Server>,
    onCreatedHere: () => void,
  ): Promise<ConsulAccess | undefined> {
    const { namespace, app } = server;
    const target = { cluster, settings, use: 'create' as const };
    if (
      authProviderOf(cluster) === 'localKubectlProxy' ||
      !isTlsVerified(await this.client.connect(target))
    ) {
      throw new Error(
        "The API server's certificate is not verified. Set the cluster's https:// address and caData, without skipTLSVerify.",
      );
    }
    const get = (resource: 'pods' | 'secrets', name: string) =>
      getObject(this.client, {
        ...target,
        segments: ['api', 'v1', 'namespaces', namespace, resource, name],
        headers: { accept: 'application/json', 'accept-encoding': 'identity' },
        isSecret: resource === 'secrets',
        headTimeoutMs: TIMEOUT_MS,
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });

    const mounted = mountedSecrets(await get('pods', server.pod), server);
    const values: Partial<Record<'token' | 'ca.crt', TextSetting>> = {};
    for (const [name, key] of [
      [`${app}-acl`, 'token'],
      [`${app}-tls`, 'ca.crt'],
    ] as const) {
      if (!mounted.includes(name)) continue;
      onCreatedHere();
      const secret = await get('secrets', name);
      if (secret === undefined) throw new Error(`Secret ${name} is missing.`);
      if (!isOurs(secret, app)) return undefined;
      const value = secretSchema.safeParse(secret).data?.data[key] ?? '';
      const text = Buffer.from(value, 'base64').toString().trim();
      if (!text) throw new Error(`Secret ${name} has no key ${key}.`);
      values[key] = { at: `Secret ${namespace}/${name}`, text };
    }
    const { token, 'ca.crt': ca } = values;
    if (!token && !ca) return undefined;
    return {
      at: `${namespace}/${app} (read from its Secrets; override it in statefulApps.clusters[].consul)`,
      namespace,
      name: app,
      snapshotToken: token,
      repairToken: token,
      ...(ca && { ca, serverName: SERVER_NAME, port: HTTPS_PORT }),
      allowPlainHttp: !ca,
    };
  }
}

/** The Secrets that the pod mounts; none unless it is the expected pod of a created app. */
function mountedSecrets(
  object: unknown,
  { app, uid }: Required<Server>,
): string[] {
  const { data: pod } = podSchema.safeParse(object);
  if (!pod || pod.metadata.uid !== uid || !isOurs(object, app)) return [];
  // A port-forward to such a pod ends on the node, where anything may listen.
  if (pod.spec.hostNetwork) return [];
  const isOwned = pod.metadata.ownerReferences.some(
    ({ kind, name }) => kind === 'StatefulSet' && name === app,
  );
  return isOwned
    ? pod.spec.volumes.flatMap(({ secret }) => secret?.secretName ?? [])
    : [];
}
