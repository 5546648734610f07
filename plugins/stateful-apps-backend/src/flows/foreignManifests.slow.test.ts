import { AppView } from '@stateful-apps/backstage-plugin-common';
import { loadManifest } from '@stateful-apps/engine/testUtils';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import request from 'supertest';
import { startChain } from '../__testUtils__/startChain';
import { createAuthority } from '../create/certificates/authority';
import { issueServerCertificate } from '../create/certificates/serverCertificate';

// Several Consul clusters come up one after another.
jest.setTimeout(120_000);

const TOKEN = '11111111-2222-3333-4444-555555555555';
const GOSSIP_KEY = Buffer.alloc(32, 7).toString('base64');

/** The resource of each kind in the manifests. */
const RESOURCES: Record<string, string> = {
  ConfigMap: 'configmaps',
  PodDisruptionBudget: 'poddisruptionbudgets',
  Role: 'roles',
  RoleBinding: 'rolebindings',
  Secret: 'secrets',
  Service: 'services',
  ServiceAccount: 'serviceaccounts',
  StatefulSet: 'statefulsets',
};

describe('third-party manifests', () => {
  let cluster: PracticeCluster;
  let chain: Awaited<ReturnType<typeof startChain>>;

  const secret = (name: string, values: Record<string, string>) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name },
    data: Object.fromEntries(
      Object.entries(values).map(([key, value]) => [
        key,
        Buffer.from(value).toString('base64'),
      ]),
    ),
  });

  beforeAll(async () => {
    const about = { namespace: 'others', crypto, now: Date.now() };
    const authority = await createAuthority({ ...about, commonName: 'CA' });
    const server = await issueServerCertificate({
      ...about,
      authority,
      commonName: 'server',
      names: {
        dnsNames: [
          'server.dc1.consul',
          'server.dc1.cluster.local',
          'localhost',
        ],
        ipAddresses: ['127.0.0.1'],
      },
    });
    const { certificate, privateKey } = server;
    const ca = authority.certificate;
    cluster = await startPracticeCluster();
    chain = await startChain(cluster, {
      consul: [
        {
          namespace: 'consul-k8s',
          name: 'consul-server',
          token: TOKEN,
          ca,
        },
      ],
    });
    apply('course-1');
    apply('course-3');
    apply('kelseyhightower', [
      secret('consul', {
        'gossip-encryption-key': GOSSIP_KEY,
        'ca.pem': ca,
        'consul.pem': certificate,
        'consul-key.pem': privateKey,
      }),
    ]);
    const tokens = { initial_management: TOKEN, agent: TOKEN };
    apply('consul-k8s', [
      secret('consul-gossip', { key: GOSSIP_KEY }),
      secret('consul-ca-cert', { 'tls.crt': ca }),
      secret('consul-server-cert', {
        'tls.crt': certificate,
        'tls.key': privateKey,
      }),
    ]);
    cluster.store.update(
      'configmaps',
      'consul-k8s',
      'consul-server-config',
      draft => {
        draft.data['tokens.json'] = JSON.stringify({ acl: { tokens } });
      },
    );
    // Servers that start together retry their join after 30 s.
    cluster.advance(90_000);
  });

  afterAll(async () => {
    await chain.stop();
    await cluster.close();
  });

  /**
   * Applies a manifest in a namespace of its name. An unavailable image is
   * replaced with the standard Consul image.
   */
  function apply(name: string, secrets: object[] = []): void {
    const metadata = { name } as any;
    cluster.store.create('namespaces', { metadata });
    for (const object of [...secrets, ...loadManifest(name)].sort(setsLast)) {
      const { kind, ...copy } = JSON.parse(
        JSON.stringify(object)
          .replace(
            /"image":"[^"]*consul[^"]*"/g,
            '"image":"hashicorp/consul:1.22"',
          )
          // This command queries a cloud provider for the region.
          .replace(/exec consul-k8s-control-plane [^"]*/, 'true')
          // There is no curl in the practice cluster's image.
          .replace(/curl -k [^,\]]*(?="\])/, 'true')
          // The snapshot agent requires Consul Enterprise.
          .replace(
            'exec /bin/consul snapshot agent -interval=1h',
            'sleep 9999',
          ),
      );
      copy.metadata.namespace = name;
      cluster.store.create(RESOURCES[kind], { kind, ...copy });
    }
  }

  async function healthy(namespace: string, name = 'consul'): Promise<AppView> {
    for (;;) {
      const { status, body } = await request(chain.url).get(
        `/apps/practice/${namespace}/${name}`,
      );
      if (status === 200 && body.verdict.state === 'healthy') return body;
      await new Promise(resolve => setTimeout(resolve, 200));
    }
  }

  it.each(['course-1', 'course-3'])('%s', async name => {
    const { quorum } = await healthy(name);
    expect(quorum).toMatchObject({ voters: 3, canLose: 1 });
  });

  it('kelseyhightower, whose servers use mTLS', async () => {
    const { quorum } = await healthy('kelseyhightower');
    expect(quorum).toMatchObject({ voters: 3, canLose: 1 });
  });

  it('consul-k8s, which is HTTPS-only and requires a token', async () => {
    const { quorum, settings } = await healthy('consul-k8s', 'consul-server');
    expect(quorum).toMatchObject({ voters: 3, canLose: 1 });
    // The setting is in a ConfigMap, which the plugin does not read.
    expect(settings).toContainEqual({
      name: 'client',
      value: '0.0.0.0',
      source: 'server',
    });
  });
});

/**
 * Sorts StatefulSets last, so that the objects which their pods mount exist.
 */
function setsLast(a: any, b: any): number {
  return Number(a.kind === 'StatefulSet') - Number(b.kind === 'StatefulSet');
}
