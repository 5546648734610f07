import { startTestBackend } from '@backstage/backend-test-utils';
import { detectApp } from '@stateful-apps/backstage-plugin-common';
import {
  memberHealthExtensionPoint,
  MemberHealthProvider,
} from '@stateful-apps/backstage-plugin-node/alpha';
import etcdModule from '.';

const providers: MemberHealthProvider[] = [];

beforeAll(async () => {
  const backend = await startTestBackend({
    extensionPoints: [
      [memberHealthExtensionPoint, { addProvider: it => providers.push(it) }],
    ],
    features: [etcdModule],
  });
  await backend.stop();
});

const IMAGE = 'quay.io/coreos/etcd:v3.6.4';

function detect(container: object, annotations?: object) {
  const containers = [{ name: 'main', image: IMAGE, ...container }];
  return detectApp({ spec: { containers } }, annotations, providers);
}

const env = (values: Record<string, string>) => ({
  env: Object.entries(values).map(([name, value]) => ({ name, value })),
});
const script = (text: string) => ({ command: ['/bin/sh', '-ec', text] });

describe('detection', () => {
  it.each([
    [{}],
    [{ image: 'registry.k8s.io/etcd-amd64:3.2.26' }],
    [{ image: 'rancher/mirrored-coreos-etcd:v3.5.9' }],
    [{ image: 'example.com/store', command: ['/usr/local/bin/etcd'] }],
    [{ image: 'example.com/store', ...script('etcdctl version; exec etcd') }],
    [script('until ping peer; do sleep 1; done; ETCD_NAME=$HOSTNAME etcd')],
  ])('recognizes %j', container => {
    expect(detect(container)).toMatchObject({
      kind: 'other',
      provider: { id: 'etcd', accessProblem: undefined },
      endpoint: { container: 'main', scheme: 'http', port: 2379 },
    });
  });

  it.each([
    [{ command: ['etcd', 'grpc-proxy', 'start'] }],
    [{ args: ['gateway', 'start'] }],
    [{ command: ['sleep', 'infinity'] }],
    [script('while true; do etcdctl snapshot save /b; done')],
    [{ image: 'example.com/etcd-operator' }],
    [{ image: 'example.com/app', args: ['--store', 'etcd'] }],
  ])('ignores %j', container => {
    expect(detect(container).provider).toBeUndefined();
  });

  it('reads a Bitnami pod, whose hook removes the member', () => {
    const command = ['/opt/bitnami/scripts/etcd/prestop.sh'];
    const app = detect({
      image: 'docker.io/bitnami/etcd:3.5.9-debian-11-r4',
      lifecycle: { preStop: { exec: { command } } },
      ...env({ ETCD_LISTEN_METRICS_URLS: 'http://0.0.0.0:9090' }),
    });
    expect(app).toMatchObject({
      endpoint: { port: 9090 },
      data: { path: '/bitnami/etcd/data' },
      provider: { leavesOnStop: true },
    });
  });

  it.each([
    ['/scripts/prestop-hook.sh', true],
    ['/hooks/pre-stop', true],
    ['etcdctl member remove $ID', true],
    ['sleep 5', false],
  ])('the preStop hook %s may remove the member: %s', (hook, leaves) => {
    const app = detect({ lifecycle: { preStop: { exec: script(hook) } } });
    expect(app.provider?.leavesOnStop).toBe(leaves);
  });

  it('limits the expansion of variables', () => {
    const app = detect({
      args: [`--listen-client-urls=http://0.0.0.0:4001,${'$A'.repeat(30_000)}`],
      ...env({ A: 'a'.repeat(60_000) }),
    });
    expect(app.endpoint?.port).toBe(4001);
  });
});

describe('the endpoint', () => {
  const CLIENTS = '--listen-client-urls=https://0.0.0.0:2379';

  it.each([
    [{ args: ['--listen-client-urls', 'http://0.0.0.0:4001'] }, 'http:4001'],
    [{ args: [CLIENTS, '--client-cert-auth=false'] }, 'https:2379'],
    [
      {
        args: [
          CLIENTS,
          '--client-cert-auth',
          '-listen-metrics-urls=http://[::]:2381',
        ],
      },
      'http:2381',
    ],
    [
      { args: [CLIENTS, '--listen-metrics-urls=http://127.0.0.1:2381'] },
      'https:2379',
    ],
    [
      {
        args: ['--listen-client-urls=$(SCHEME)://$(POD_IP):$(PORT)'],
        ...env({ SCHEME: 'https', PORT: '12379' }),
      },
      'https:12379',
    ],
    [
      script(
        'exec etcd --listen-client-urls http://localhost:1,http://${IP}:2',
      ),
      'http:2',
    ],
  ])('of %j is %s', (container, expected) => {
    const { endpoint, provider } = detect(container);
    expect(`${endpoint?.scheme}:${endpoint?.port}`).toBe(expected);
    expect(provider?.accessProblem).toBeUndefined();
  });

  it.each([
    [{ args: [CLIENTS, '--client-cert-auth'] }, /client certificate/],
    [
      { args: [CLIENTS], ...env({ ETCD_CLIENT_CERT_AUTH: 'true' }) },
      /client certificate/,
    ],
    [
      {
        args: [
          CLIENTS,
          '--trusted-ca-file=/ca',
          '--listen-metrics-urls=https://0.0.0.0:2381',
        ],
      },
      /client certificate/,
    ],
    [{ args: ['--listen-client-urls=http://127.0.0.1:2379'] }, /loopback/],
  ])(
    'of %j cannot be queried, and the fix names the flag',
    (container, why) => {
      expect(detect(container).provider).toMatchObject({
        accessProblem: expect.stringMatching(why),
        accessHint: expect.stringContaining(
          '--listen-metrics-urls=http://0.0.0.0:2381',
        ),
      });
    },
  );

  it('is the annotated port, if there is one', () => {
    const app = detect(
      { args: [CLIENTS, '--client-cert-auth'] },
      { 'stateful-apps.io/port': '9379' },
    );
    expect(app.endpoint).toMatchObject({ scheme: 'http', port: 9379 });
    expect(app.provider?.accessProblem).toBeUndefined();
  });
});

it.each([
  [['--data-dir=/var/lib/etcd'], '/var/lib/etcd'],
  [['--data-dir', '/data/$(POD).etcd'], '/data'],
  [['--data-dir=/data', '--wal-dir=/data/wal'], '/data'],
  [['--data-dir=/data', '--wal-dir=/wal'], undefined],
  [['--data-dir=/data', '--wal-dir=/data-wal'], undefined],
  [['--data-dir=/data/db', '--wal-dir=/data/wal'], '/data/db'],
  [['--data-dir=/data', '--wal-dir=/data/mounted'], undefined],
  [['--data-dir=/data', '--config-file=/etc/etcd.yml'], undefined],
  [['--data-dir=relative'], undefined],
  [[], undefined],
])('the data directory of %j is %s', (args, path) => {
  const volumeMounts = [{ mountPath: '/data' }, { mountPath: '/data/mounted' }];
  expect(detect({ args, volumeMounts }).data?.path).toBe(path);
});

it.each([
  ['http://0.0.0.0:2380', { scheme: 'http', port: 2380, path: '/members' }],
  [
    'https://$(IP):7001 --peer-auto-tls',
    { scheme: 'https', port: 7001, path: '/members' },
  ],
  ['https://0.0.0.0:2380 --peer-client-cert-auth', undefined],
  ['http://localhost:2380', undefined],
])('the member list of the peer listener %s is %j', (flags, expected) => {
  expect(
    detect(script(`etcd --listen-peer-urls ${flags}`)).endpoint?.memberList,
  ).toEqual(expected);
});

describe("Bitnami's chart and its forks", () => {
  const HOOK = '/opt/bitnami/scripts/etcd/prestop.sh';
  const hooked = (hook = HOOK) => ({
    image: 'bitnami/etcd:3.5.9',
    lifecycle: { preStop: { exec: script(hook) } },
  });
  const disabled = env({ ETCD_DISABLE_PRESTOP: 'yes' });

  it.each([
    [{ image: 'docker.io/milvusdb/etcd:3.5.16-r1' }, false],
    [{ image: 'milvusdb/etcd:3.5.0-r6' }, true],
    [disabled, false],
    [env({ ETCD_DISABLE_PRESTOP: 'no' }), true],
    [{ ...disabled, ...hooked(`${HOOK}; etcdctl member remove $ID`) }, true],
  ])('with %j, the hook removes the member: %s', (container, leavesOnStop) => {
    expect(detect({ ...hooked(), ...container })).toMatchObject({
      provider: { leavesOnStop },
      data: { path: '/bitnami/etcd/data' },
    });
  });

  it('only a valid annotation overrides the hook', () => {
    const annotated = (value: string) =>
      detect(hooked(), { 'stateful-apps.io/leaves-on-stop': value });
    expect(annotated(' False').provider?.leavesOnStop).toBe(false);
    expect(annotated('never')).toMatchObject({
      provider: { leavesOnStop: true },
      annotationErrors: [expect.stringContaining('use true or false')],
    });
  });

  it("the hints name the chart's values", () => {
    expect(detect(env({ ETCD_ON_K8S: 'yes' })).provider).toMatchObject({
      accessHint: expect.stringMatching(
        /metrics.enabled and metrics.useSeparateEndpoint.*no keys.$/,
      ),
      scaleHint: expect.stringContaining('helm upgrade'),
    });
    expect(detect({}).provider?.scaleHint).toBeUndefined();
  });
});
