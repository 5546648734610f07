import type { ContainerPort, ServicePort } from 'kubernetes-types/core/v1';
import { ConsulOptions } from '../../model';

/**
 * Paths in the Consul container. Secrets have their own directory, because the
 * image's entrypoint changes the owner of /consul/data and /consul/config.
 */
export const CONSUL_PATHS = {
  data: '/consul/data',
  gossip: '/consul/secrets/gossip',
  tls: '/consul/secrets/tls',
  acl: '/consul/secrets/acl',
} as const;

/** The API port: HTTP, or HTTPS only. */
export function apiPort(tls: boolean): {
  name: 'http' | 'https';
  port: number;
} {
  return tls ? { name: 'https', port: 8501 } : { name: 'http', port: 8500 };
}

/** The ports for traffic between servers. */
export const MEMBER_PORTS = [
  { name: 'server-rpc', port: 8300, protocol: 'TCP' },
  { name: 'serf-lan-tcp', port: 8301, protocol: 'TCP' },
  { name: 'serf-lan-udp', port: 8301, protocol: 'UDP' },
] as const;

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
 * The grace period of the `course` preset. Leaving can take longer, but the
 * preset matches the course manifest.
 */
export const COURSE_GRACE_SECONDS = 10;

/**
 * Whether pods start as the image's non-root user. The `course` preset uses the
 * stock entrypoint, which starts as root and drops privileges.
 */
export function isUnprivileged({
  preset,
  podSecurity,
}: ConsulOptions): boolean {
  return preset === 'recommended' || podSecurity !== undefined;
}
