import type { Volume, VolumeMount } from 'kubernetes-types/core/v1';
import { shellCommand } from '../../lib/shell';
import { AppRef, ConsulOptions } from '../../model';
import { BuildContext } from '../buildContext';
import { SecretNeed } from '../manifests';
import { CONSUL_PATHS, isUnprivileged } from './layout';

/**
 * Only for pods with an fsGroup. Otherwise the image's user is not in the
 * files' group and needs the default mode.
 */
const GROUP_READS = 0o440;

/** The name that the gateway verifies in any datacenter. Servers verify that of their own. */
const SERVER_NAME = 'server.dc1.consul';

function dnsNames({ name, namespace }: BuildContext): string[] {
  const services = [`${name}-client`, name].flatMap(service => [
    service,
    `${service}.${namespace}`,
    `${service}.${namespace}.svc`,
    `${service}.${namespace}.svc.cluster.local`,
  ]);
  // Wildcards cover any number of pods.
  const pods = [
    `*.${name}`,
    `*.${name}.${namespace}`,
    `*.${name}.${namespace}.svc`,
    `*.${name}.${namespace}.svc.cluster.local`,
  ];
  return [SERVER_NAME, 'localhost', ...services, ...pods];
}

/** The name of the Secret with an app's gossip key. */
export function gossipSecret(app: string, options?: ConsulOptions): string {
  return options?.gossipSecret ?? `${app}-gossip`;
}

/** The Secrets that the options require. */
export function consulSecrets(
  context: BuildContext,
  options: ConsulOptions,
): SecretNeed[] {
  const { name } = context;
  const needs: SecretNeed[] = [];
  if (options.gossipEncryption) {
    needs.push({
      ...context.meta(gossipSecret(name, options)),
      purpose: 'gossip-key',
    });
  }
  if (options.tls) {
    needs.push(
      {
        ...context.meta(`${name}-ca`),
        purpose: 'certificate-authority',
        commonName: `${name} Consul CA`,
      },
      {
        ...context.meta(`${name}-tls`),
        purpose: 'server-certificate',
        authority: `${name}-ca`,
        commonName: SERVER_NAME,
        dnsNames: [
          ...new Set([
            ...dnsNames(context),
            `server.${options.datacenter ?? 'dc1'}.consul`,
          ]),
        ],
        ipAddresses: ['127.0.0.1'],
      },
    );
  }
  if (options.acls) {
    needs.push({ ...context.meta(`${name}-acl`), purpose: 'bootstrap-token' });
  }
  return needs;
}

/** The Secret volumes and mounts. The CA's private key is not mounted. */
export function consulSecretVolumes(
  name: string,
  options: ConsulOptions,
): { volumes: Volume[]; mounts: VolumeMount[] } {
  const used = [
    ...(options.gossipEncryption ? (['gossip'] as const) : []),
    ...(options.tls ? (['tls'] as const) : []),
    ...(options.acls ? (['acl'] as const) : []),
  ];
  return {
    volumes: used.map(each => ({
      name: each,
      secret: {
        secretName:
          each === 'gossip' ? gossipSecret(name, options) : `${name}-${each}`,
        ...(isUnprivileged(options) && { defaultMode: GROUP_READS }),
      },
    })),
    mounts: used.map(each => ({
      name: each,
      mountPath: CONSUL_PATHS[each],
      readOnly: true,
    })),
  };
}

/**
 * The command that makes every Consul server reload its certificate without a
 * restart. It sends SIGHUP, because `consul reload` cannot reach a server whose
 * certificate has expired.
 */
export function reloadCommand({
  namespace,
  name,
}: Pick<AppRef, 'namespace' | 'name'>): string {
  return shellCommand`for pod in $(kubectl -n ${namespace} get pods -l app=${name} -o name); do kubectl -n ${namespace} exec $pod -- sh -c 'kill -HUP $(pidof consul)'; done`;
}
