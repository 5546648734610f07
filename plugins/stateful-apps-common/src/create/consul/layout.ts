import type { ContainerPort, ServicePort } from 'kubernetes-types/core/v1';
import { ConsulOptions } from '../../model';

/**
 * Where things lie in a container of Consul. Secrets have a folder of their
 * own, as the image's entry point takes /consul/data and /consul/config for
 * itself and changes their owner.
 *
 * @internal
 */
export const CONSUL_PATHS = {
  data: '/consul/data',
  gossip: '/consul/secrets/gossip',
  tls: '/consul/secrets/tls',
  acl: '/consul/secrets/acl',
} as const;

/** The HTTP API: in the open, or by TLS alone. @internal */
export function apiPort(tls: boolean): {
  name: 'http' | 'https';
  port: number;
} {
  return tls ? { name: 'https', port: 8501 } : { name: 'http', port: 8500 };
}

/** What servers listen on for each other. @internal */
export const MEMBER_PORTS = [
  { name: 'server-rpc', port: 8300, protocol: 'TCP' },
  { name: 'serf-lan-tcp', port: 8301, protocol: 'TCP' },
  { name: 'serf-lan-udp', port: 8301, protocol: 'UDP' },
] as const;

/** @internal */
export function containerPorts(tls: boolean): ContainerPort[] {
  const api = apiPort(tls);
  return [
    { name: api.name, containerPort: api.port, protocol: 'TCP' },
    ...MEMBER_PORTS.map(({ name, port, protocol }) => ({
      name,
      containerPort: port,
      protocol,
    })),
  ];
}

/** @internal */
export function servicePorts(tls: boolean): {
  members: ServicePort[];
  clients: ServicePort[];
} {
  const api = apiPort(tls);
  const clients: ServicePort[] = [
    { name: api.name, port: api.port, protocol: 'TCP', targetPort: api.name },
  ];
  return {
    clients,
    members: [
      ...clients,
      ...MEMBER_PORTS.map(({ name, port, protocol }) => ({
        name,
        port,
        protocol,
        targetPort: name,
      })),
    ],
  };
}

/**
 * How long a server of the course’s cluster has to end. Leaving may take longer
 * than that; the preset is the cluster as the course has it.
 *
 * @internal
 */
export const COURSE_GRACE_SECONDS = 10;

/**
 * Whether pods run as the image's user from the start. The course runs the
 * image as it comes, whose entry point starts as root and gives that up.
 *
 * @internal
 */
export function isUnprivileged({
  preset,
  podSecurity,
}: ConsulOptions): boolean {
  return preset === 'recommended' || podSecurity !== undefined;
}
