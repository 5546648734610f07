/** A test value: the `initial_management` token of the cases with ACLs. */
export const MANAGEMENT_TOKEN = '00000000-0000-4000-8000-000000000001';

/** Three Consul servers without volumes, and how they differ from the plain ones. */
export interface RebuildCase {
  /** The suffix of its namespace. */
  name: string;
  httpPort?: number;
  /** Enabled through `envFrom`, which the manifest does not show. */
  hasAcls?: boolean;
  isHttpsOnly?: boolean;
  /** Pod `shop` runs a client agent that registers the service `shop`. */
  hasClient?: boolean;
  /** With a configured `node_id`, Consul writes no `node-id` file. */
  hasNodeId?: boolean;
}

/** PEM. */
export interface ServerCertificates {
  ca: string;
  server: { cert: string; key: string };
}

const IMAGE = 'hashicorp/consul:1.22';

/** The Kubernetes objects of a case. */
export function rebuildManifest(
  which: RebuildCase,
  { ca, server }: ServerCertificates,
): object[] {
  const metadata = { name: 'consul' };
  const labels = { app: 'consul' };
  const tokens = {
    initial_management: MANAGEMENT_TOKEN,
    agent: MANAGEMENT_TOKEN,
  };
  const config = {
    ...(which.hasAcls && {
      acl: { enabled: true, default_policy: 'deny', tokens },
    }),
    ...(which.isHttpsOnly && {
      tls: { https: { cert_file: '/tls/cert', key_file: '/tls/key' } },
    }),
  };
  return [
    {
      ...{ apiVersion: 'v1', kind: 'Secret', metadata },
      stringData: { ca, ...server },
    },
    {
      ...{ apiVersion: 'v1', kind: 'ConfigMap', metadata },
      data: { CONSUL_LOCAL_CONFIG: JSON.stringify(config) },
    },
    {
      ...{ apiVersion: 'v1', kind: 'Service', metadata },
      spec: {
        clusterIP: 'None',
        publishNotReadyAddresses: true,
        selector: labels,
        ports: [{ name: 'gossip', port: 8301 }],
      },
    },
    {
      ...{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata },
      spec: {
        serviceName: 'consul',
        replicas: 3,
        podManagementPolicy: 'Parallel',
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: serverPod(which) },
      },
    },
    ...(which.hasClient ? [clientPod()] : []),
  ];
}

function serverPod({ httpPort, isHttpsOnly, hasNodeId }: RebuildCase): object {
  const uid = { fieldRef: { fieldPath: 'metadata.uid' } };
  return {
    enableServiceLinks: false,
    volumes: [{ name: 'tls', secret: { secretName: 'consul' } }],
    containers: [
      {
        name: 'consul',
        image: IMAGE,
        envFrom: [{ configMapRef: { name: 'consul' } }],
        env: [{ name: 'POD_UID', valueFrom: uid }],
        volumeMounts: [{ name: 'tls', mountPath: '/tls' }],
        args: [
          ...['agent', '-server', '-bootstrap-expect=3', '-client=0.0.0.0'],
          ...[0, 1, 2].map(ordinal => `-retry-join=consul-${ordinal}.consul`),
          ...['-retry-interval=3s', '-data-dir=/consul/data'],
          ...(httpPort ? [`-http-port=${httpPort}`] : []),
          ...(isHttpsOnly ? ['-http-port=-1', '-https-port=8501'] : []),
          ...(hasNodeId ? ['-node-id=$(POD_UID)'] : []),
        ],
      },
    ],
  };
}

function clientPod(): object {
  return {
    ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'shop' } },
    spec: {
      enableServiceLinks: false,
      containers: [
        {
          name: 'consul',
          image: IMAGE,
          args: [
            ...['agent', '-retry-join=consul', '-retry-interval=3s'],
            '-hcl=service { name = "shop" }',
          ],
        },
      ],
    },
  };
}
