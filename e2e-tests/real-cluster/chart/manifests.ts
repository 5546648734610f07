import { barePod } from '../cluster/compliant';

type Manifest = Record<string, any>;

const IMAGE = 'hashicorp/consul:1.14';
const LABELS = { app: 'app', chart: 'consul-helm', release: 'mesh' };

/** The Secrets have unusual names, so that a guessed name fails. */
export const SECRETS = {
  token: 'mesh-root',
  ca: 'mesh-authority',
  server: 'mesh-server',
  gossip: 'mesh-gossip',
  client: 'mesh-client',
};

const fromSecret = (name: string, secret: string) => ({
  name,
  valueFrom: { secretKeyRef: { name: secret, key: 'value' } },
});

const ENV = [
  {
    name: 'ADVERTISE_IP',
    valueFrom: { fieldRef: { fieldPath: 'status.podIP' } },
  },
  fromSecret('GOSSIP_KEY', SECRETS.gossip),
];

const CA_VOLUME = {
  name: 'consul-ca-cert',
  secret: {
    secretName: SECRETS.ca,
    items: [{ key: 'value', path: 'tls.crt' }],
  },
};
const CA_MOUNT = { name: CA_VOLUME.name, mountPath: '/ca' };

const START =
  'exec dumb-init consul agent -advertise="$ADVERTISE_IP" -encrypt="$GOSSIP_KEY"';

const AGENT_CONFIG = {
  data_dir: '/consul/data',
  retry_join: ['app'],
  retry_interval: '3s',
  disable_update_check: true,
};

const SERVER_CONFIG = {
  ...AGENT_CONFIG,
  server: true,
  bootstrap_expect: 3,
  client_addr: '0.0.0.0',
  ports: { http: -1, https: 8501 },
  acl: {
    enabled: true,
    default_policy: 'deny',
    enable_token_persistence: true,
  },
  auto_encrypt: { allow_tls: true },
  tls: {
    defaults: {
      ca_file: '/ca/tls.crt',
      cert_file: '/server/tls.crt',
      key_file: '/server/tls.key',
      verify_outgoing: true,
    },
    internal_rpc: { verify_incoming: true, verify_server_hostname: true },
  },
  leave_on_terminate: true,
  autopilot: { min_quorum: 2 },
};

function serverContainer(hasBootstrapToken: boolean): Manifest {
  const token = hasBootstrapToken
    ? ' -hcl="acl { tokens { initial_management = \\"$ACL_BOOTSTRAP_TOKEN\\" } }"'
    : '';
  return {
    name: 'consul',
    image: IMAGE,
    command: ['sh', '-ec', `${START} -config-dir=/consul/config${token}`],
    env: [
      ...ENV,
      { name: 'CONSUL_HTTP_ADDR', value: 'https://localhost:8501' },
      { name: 'CONSUL_CACERT', value: '/ca/tls.crt' },
      ...(hasBootstrapToken
        ? [fromSecret('ACL_BOOTSTRAP_TOKEN', SECRETS.token)]
        : []),
    ],
    ports: [
      { name: 'https', containerPort: 8501 },
      { name: 'server', containerPort: 8300 },
    ],
    readinessProbe: {
      exec: {
        command: [
          'sh',
          '-c',
          'curl -sk https://127.0.0.1:8501/v1/status/leader | grep -q :',
        ],
      },
      timeoutSeconds: 15,
    },
    securityContext: { readOnlyRootFilesystem: true },
    resources: { requests: { cpu: '100m' } },
    volumeMounts: [
      CA_MOUNT,
      { name: 'data', mountPath: '/consul/data' },
      { name: 'config', mountPath: '/consul/config' },
      { name: 'server', mountPath: '/server' },
      { name: 'tmp', mountPath: '/tmp' },
    ],
  };
}

/** Three servers like the chart's: settings in a ConfigMap, HTTPS only, and ready only with a leader. */
export function serverObjects(
  hasBootstrapToken: boolean,
  partition = 0,
): Manifest[] {
  const metadata = {
    name: 'app',
    labels: { ...LABELS, 'app.kubernetes.io/managed-by': 'Helm' },
    annotations: { 'meta.helm.sh/release-name': LABELS.release },
  };
  return [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata,
      data: { 'server.json': JSON.stringify(SERVER_CONFIG) },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: {
        clusterIP: 'None',
        publishNotReadyAddresses: true,
        selector: LABELS,
        ports: [{ name: 'https', port: 8501 }],
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata,
      spec: {
        serviceName: 'app',
        replicas: 3,
        podManagementPolicy: 'Parallel',
        ...(partition > 0 && {
          updateStrategy: { rollingUpdate: { partition } },
        }),
        selector: { matchLabels: LABELS },
        template: {
          metadata: { labels: LABELS },
          spec: {
            securityContext: {
              runAsUser: 100,
              runAsGroup: 1000,
              fsGroup: 1000,
            },
            containers: [serverContainer(hasBootstrapToken)],
            volumes: [
              CA_VOLUME,
              { name: 'config', configMap: { name: 'app' } },
              { name: 'server', secret: { secretName: SECRETS.server } },
              { name: 'tmp', emptyDir: {} },
            ],
          },
        },
        volumeClaimTemplates: [
          {
            metadata: { name: 'data' },
            spec: {
              accessModes: ['ReadWriteOnce'],
              resources: { requests: { storage: '1Gi' } },
            },
          },
        ],
      },
    },
  ];
}

/** A client agent like the chart's: it keeps its name, and gets its certificate by auto-encrypt. */
export function clientPod(): Manifest {
  const config = {
    ...AGENT_CONFIG,
    node_name: 'worker',
    auto_encrypt: { tls: true },
    tls: { defaults: { ca_file: '/ca/tls.crt', verify_outgoing: true } },
    acl: {
      enabled: true,
      default_policy: 'deny',
      tokens: { agent: '$(TOKEN)' },
    },
  };
  const pod = barePod('client', {
    image: IMAGE,
    command: [
      'sh',
      '-ec',
      `echo "$CONFIG" > /tmp/client.json; ${START} -config-file=/tmp/client.json`,
    ],
    env: [
      ...ENV,
      fromSecret('TOKEN', SECRETS.client),
      { name: 'CONFIG', value: JSON.stringify(config) },
    ],
    resources: { requests: { cpu: '50m' } },
    volumeMounts: [CA_MOUNT],
  });
  pod.spec.volumes = [CA_VOLUME];
  return pod;
}
