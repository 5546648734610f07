import { hasSnapshotToken } from './snapshotToken';

const running = { name: 'consul', state: 'running' };

const inputs: any = {
  ref: { cluster: 'prod', namespace: 'team-a', name: 'kv' },
  statefulSet: {
    app: {
      kind: 'consul',
      endpoint: { container: 'consul' },
    },
  },
  pods: [{ name: 'kv-0', owner: {}, podIP: '10.0.0.1', containers: [running] }],
};

const secret = async () => ({ tokens: [{ setting: 'snapshotToken' }] });
const readOnly = async () => ({ tokens: [{ setting: 'token' }] });
const silent = () => Promise.reject(new Error('No response.'));

it.each<[object, any, boolean | undefined]>([
  [{ snapshotTokenApps: ['team-a/kv'] }, silent, true],
  [{ appSecretNamespaces: ['team-*'] }, secret, true],
  [{ appSecretNamespaces: ['team-*'] }, readOnly, false],
  [{ appSecretNamespaces: ['team-*'] }, silent, undefined],
  [{ chartSecretNamespaces: ['team-*'] }, secret, true],
  [{ appSecretNamespaces: ['shop'] }, secret, false],
])(
  'finds the snapshot token with %j (%#)',
  async (cluster, consulTokens, expected) => {
    const listClusters = async (): Promise<any> => [
      { name: 'prod', ...cluster },
    ];
    const gateways = {
      gateway: { listClusters },
      setupGateway: { consulTokens },
    };
    expect(await hasSnapshotToken(gateways, inputs)).toBe(expected);
  },
);
