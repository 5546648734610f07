import {
  AppOptions,
  ConsulOptions,
  CreateAppRequest,
  NginxOptions,
} from '@stateful-apps/backstage-plugin-common';

/** A Consul cluster with every feature enabled that requires a Secret. */
export function consulRequest(
  options: Partial<ConsulOptions> = {},
): CreateAppRequest {
  return requestOf('consul', {
    kind: 'consul',
    preset: 'recommended',
    servers: 3,
    image: 'hashicorp/consul:1.22',
    persistence: { type: 'none' },
    antiAffinity: { type: 'off', topologyKey: 'kubernetes.io/hostname' },
    leave: { enabled: true, gracePeriodSeconds: 30 },
    gossipEncryption: true,
    tls: true,
    acls: true,
    resources: {},
    readinessProbe: true,
    podManagementPolicy: 'Parallel',
    publishNotReadyAddresses: true,
    minQuorum: 2,
    ...options,
  });
}

/** A web app with two pages. */
export function nginxRequest(
  options: Partial<NginxOptions> = {},
): CreateAppRequest {
  return requestOf('web', {
    kind: 'nginx',
    replicas: 2,
    image: 'nginx:stable',
    html: { source: 'inline', pages: { '0': '<h1>A</h1>', '1': '<h1>B</h1>' } },
    volume: { type: 'emptyDir' },
    resources: {},
    ...options,
  });
}

function requestOf(name: string, options: AppOptions): CreateAppRequest {
  return { ref: { cluster: 'one', namespace: 'course', name }, options };
}
