import type { ContainerPort, ServicePort } from 'kubernetes-types/core/v1';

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
