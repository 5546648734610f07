import { mockServices } from '@backstage/backend-test-utils';
import { ANNOTATION_KUBERNETES_AUTH_PROVIDER } from '@backstage/plugin-kubernetes-common';
import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import { FaultBoundary } from '@stateful-apps/backstage-plugin-common/internal';
import { ClusterDirectory } from './ClusterDirectory';
import { readClusterSettings } from './clusterSettings';
import { readWriteSettings } from './writeSettings';

function clusterAt(name: string, url: string): ClusterDetails {
  const authMetadata = { [ANNOTATION_KUBERNETES_AUTH_PROVIDER]: 'test' };
  return { name, url, authMetadata };
}

function directoryOf(
  clusters: ClusterDetails[],
  statefulApps = {},
): ClusterDirectory {
  const config = mockServices.rootConfig({
    data: { statefulApps, permission: { enabled: true } },
  });
  return new ClusterDirectory({
    clusterSupplier: { getClusters: async () => clusters },
    authStrategyMap: {
      test: {
        getCredential: async () => ({ type: 'anonymous' }),
        validateCluster: () => [],
        presentAuthMetadata: () => ({}),
      },
    },
    settings: readClusterSettings(
      config,
      new FaultBoundary({ config, logger: mockServices.logger.mock() }),
      {
        backup: readWriteSettings(config, 'backup').clusters,
      },
    ),
    auth: mockServices.auth(),
    logger: mockServices.logger.mock(),
  });
}

describe('ClusterDirectory', () => {
  it('adds clusters that have their own address, which no other entry can redirect', async () => {
    const url = 'https://prod.example.com';
    const directory = directoryOf(
      [clusterAt('prod', 'https://other.example.com'), clusterAt('eu', url)],
      {
        clusters: [
          { name: 'prod', url, read: { serviceAccountToken: 'token' } },
          { name: 'lab', url: 'https://lab.example.com' },
        ],
      },
    );
    expect(await directory.get('prod')).toMatchObject({ url });
    expect(await directory.list()).toMatchObject([
      {
        name: 'prod',
        configProblems: [expect.stringContaining('--cluster prod --name eu')],
      },
      { name: 'eu', readable: true },
      {
        name: 'lab',
        readable: false,
        message: expect.stringContaining('no read.'),
      },
    ]);
  });

  it("does not fall back to the Kubernetes plugin's credential for an invalid entry", async () => {
    const clusters = ['prod', 'lab'].map(it =>
      clusterAt(it, `https://${it}.example.com`),
    );
    const directory = directoryOf(clusters, {
      clusters: [{ name: 'prod', read: 'a-token' }],
    });

    expect(await directory.list()).toMatchObject([
      { readable: false },
      { readable: true },
    ]);
    await expect(directory.get('prod')).rejects.toThrow(
      'configuration has a mistake',
    );
  });

  it('refuses different clusters that share a name', async () => {
    const clusters = [
      clusterAt('prod', 'https://prod.example.com'),
      clusterAt('lab', 'https://lab.example.com'),
      // Anyone who can register entities can add such a cluster through the
      // catalog.
      clusterAt('prod', 'https://mallory.example.com'),
    ];
    const directory = directoryOf(clusters);
    const message = expect.stringMatching(/2 clusters with this name/);
    expect(await directory.list()).toMatchObject([
      { name: 'prod', readable: false, message },
      { name: 'lab', readable: true },
    ]);
    await expect(directory.get('prod')).rejects.toMatchObject({
      reason: 'unreadable',
      message,
    });
    expect(await directory.get('lab')).toBe(clusters[1]);
  });

  it('uses the first entry of a duplicated cluster, and does not merge clusters that share only an address', async () => {
    const prod = clusterAt('prod', 'https://prod.example.com');
    const authMetadata = { [ANNOTATION_KUBERNETES_AUTH_PROVIDER]: 'google' };
    const again = { ...prod, authMetadata, skipTLSVerify: false };
    const twice = directoryOf([prod, again]);
    expect(await twice.list()).toMatchObject([
      { name: 'prod', readable: true },
    ]);
    expect(await twice.get('prod')).toBe(prod);
    for (const other of [{ caData: 'b3RoZXI=' }, { skipTLSVerify: true }]) {
      const directory = directoryOf([prod, { ...prod, ...other }]);
      expect(await directory.list()).toMatchObject([{ readable: false }]);
    }
  });
});
