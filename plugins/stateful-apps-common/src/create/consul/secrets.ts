import type { Volume, VolumeMount } from 'kubernetes-types/core/v1';
import { AppRef, ConsulOptions } from '../../model';
import { BuildContext } from '../buildContext';
import { SecretNeed } from '../manifests';
import { CONSUL_PATHS, isUnprivileged } from './layout';

/** Where the pod has a group of its own; else the image's own user, whose group is not the files', must be let in by the mode. */
const GROUP_READS = 0o440;

/** By this name servers of the datacenter know each other's certificates. */
const SERVER_NAME = 'server.dc1.consul';

function dnsNames({ name, namespace }: BuildContext): string[] {
  const services = [`${name}-client`, name].flatMap(service => [
    service,
    `${service}.${namespace}`,
    `${service}.${namespace}.svc`,
    `${service}.${namespace}.svc.cluster.local`,
  ]);
  // Pods by their DNS names, whatever their number.
  const pods = [
    `*.${name}`,
    `*.${name}.${namespace}`,
    `*.${name}.${namespace}.svc`,
    `*.${name}.${namespace}.svc.cluster.local`,
  ];
  return [SERVER_NAME, 'localhost', ...services, ...pods];
}

/** Name of the Secret with the key of an app's gossip. @internal */
export function gossipSecret(app: string): string {
  return `${app}-gossip`;
}

/** The Secrets that the options call for. @internal */
export function consulSecrets(
  context: BuildContext,
  options: ConsulOptions,
): SecretNeed[] {
  const { name } = context;
  const needs: SecretNeed[] = [];
  if (options.gossipEncryption) {
    needs.push({ ...context.meta(gossipSecret(name)), purpose: 'gossip-key' });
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
        dnsNames: dnsNames(context),
        ipAddresses: ['127.0.0.1'],
      },
    );
  }
  if (options.acls) {
    needs.push({ ...context.meta(`${name}-acl`), purpose: 'bootstrap-token' });
  }
  return needs;
}

/** Where the container finds them; the authority's own key is not among them. @internal */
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
        secretName: `${name}-${each}`,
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
 * Has every server of a Consul cluster read its certificate again, without a
 * restart. By a signal, as `consul reload` reaches no server whose certificate
 * has ended.
 *
 * @public
 */
export function reloadCommand({
  namespace,
  name,
}: Pick<AppRef, 'namespace' | 'name'>): string {
  return `for pod in $(kubectl -n ${namespace} get pods -l app=${name} -o name); do kubectl -n ${namespace} exec $pod -- sh -c 'kill -HUP $(pidof consul)'; done`;
}
