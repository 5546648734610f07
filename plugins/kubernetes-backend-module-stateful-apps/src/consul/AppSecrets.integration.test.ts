import { GatewayHarness } from '../__testUtils__/GatewayHarness';
import { startUpstream } from '../__testUtils__/startUpstream';
import { ApiServerClient } from '../apiServer/ApiServerClient';
import { CredentialSource } from '../config/CredentialSource';
import { AppSecrets } from './AppSecrets';

const labels = {
  'app.kubernetes.io/managed-by': 'stateful-apps',
  'app.kubernetes.io/instance': 'kv',
};
const pod = {
  metadata: {
    uid: 'uid-0',
    labels,
    ownerReferences: [{ kind: 'StatefulSet', name: 'kv' }],
  },
};

describe('AppSecrets', () => {
  let api;
  let client;
  let appSecrets;
  let now;
  let token;
  let failures;
  let access;

  beforeEach(async () => {
    [now, token, failures] = [0, 'management', {}];
    pod.spec = { volumes: [{ secret: { secretName: 'kv-acl' } }] };
    api = await startUpstream();
    api.answer = ({ url }, response) => {
      const resource = url.split('/').at(-2);
      const secret = {
        metadata: { labels },
        data: { token: btoa(token), 'ca.crt': btoa('ca') },
      };
      if (failures[resource]) {
        GatewayHarness.sendStatus(response, failures[resource], 'failed');
      } else response.end(JSON.stringify(resource === 'pods' ? pod : secret));
    };
    client = new ApiServerClient(new CredentialSource({}));
    appSecrets = new AppSecrets(client, () => now);
  });
  afterEach(async () => {
    client.close();
    await api.stop();
  });

  /** One lookup, after any cached result has expired. */
  async function lookUp({ useAppSecrets = true, ...others } = {}) {
    now += 60_000;
    const create = {
      token: { at: 'create', text: 'creating' },
      namespaces: new Set(['shop']),
      useAppSecrets,
    };
    const { settings, problem } = await appSecrets.settingsFor(
      {
        cluster: { name: 'one', url: api.url, authMetadata: {} },
        settings: { consul: [], create, ...others },
      },
      { namespace: 'shop', app: 'kv', pod: 'kv-0', uid: 'uid-0' },
    );
    [access] = settings.consul;
    return [access?.repairToken?.text, problem?.reason];
  }

  it('reports no problem until the pod is known to be of a created app', async () => {
    failures.pods = 403;
    expect(await lookUp()).toEqual([undefined, undefined]);
    failures = { secrets: 403 };
    expect(await lookUp()).toEqual([undefined, 'unreadable']);
  });

  it.each([
    ['without the opt-in', { useAppSecrets: false }],
    [
      "with only the chart's opt-in",
      { useAppSecrets: false, chartSecretNamespaces: ['shop'] },
    ],
    [
      'for an app with an entry',
      { consul: [{ namespace: 'shop', name: 'kv' }] },
    ],
  ])('reads nothing %s', async (_, settings) => {
    await lookUp(settings);
    expect(api.seen).toEqual([]);
  });

  it.each([
    [['kv-acl'], [true, undefined]],
    [['kv-tls'], [false, 8501]],
    [
      ['kv-acl', 'kv-tls'],
      [false, 8501],
    ],
    [['other'], [undefined, undefined]],
  ])('allows plain HTTP only without a CA: %j', async (names, expected) => {
    pod.spec.volumes = names.map(secretName => ({ secret: { secretName } }));
    await lookUp();
    expect([access?.allowPlainHttp, access?.port]).toEqual(expected);
  });

  it('keeps the token of a created app through a failure, also beside charts', async () => {
    const settings = { chartSecretNamespaces: ['shop'] };
    await lookUp(settings);
    failures.pods = 500;
    expect(await lookUp(settings)).toEqual(['management', undefined]);
  });

  it.each([500, 429])(
    'keeps the token while the API server returns %d',
    async status => {
      await lookUp();
      failures.pods = status;
      expect(await lookUp()).toEqual(['management', undefined]);
    },
  );

  it.each([
    ['the Secret is deleted', () => (failures.secrets = 404)],
    ['the Secret is emptied', () => (token = '')],
    ['the create role is revoked', () => (failures.pods = 403)],
  ])('drops the token once %s', async (_, change) => {
    expect(await lookUp()).toEqual(['management', undefined]);
    change();
    expect(await lookUp()).toEqual([undefined, 'unreadable']);
    failures.pods = 500;
    expect(await lookUp()).toEqual([undefined, 'unreadable']);
  });
});
