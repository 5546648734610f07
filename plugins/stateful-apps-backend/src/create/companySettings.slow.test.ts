import { parseConsulInput } from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../__testUtils__/BackupDriver';

jest.setTimeout(120_000);

const ref = { cluster: 'practice', namespace: 'course', name: 'shop' };
const input = {
  ...ref,
  datacenter: 'eu1',
  labels: { 'example.com/center': '1', 'sidecar.istio.io/inject': 'true' },
  extraConfig: { telemetry: { disable_hostname: true } },
};

describe('company settings', () => {
  const settings = {
    defaults: {
      labels: { team: 'platform' },
      tolerations: [{ key: 'data', operator: 'Exists' }],
    },
    allowedSettings: {
      labels: ['example.com/*', 'sidecar.istio.io/inject'],
      nodeSelector: 'pool',
    },
  };
  let stage;
  const set = () => stage.world.store.get('statefulsets', 'course', 'shop');

  async function create(changes = {}, path = '/create') {
    const response = await stage.during(
      fetch(stage.backends.at(-1).url + path, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify(parseConsulInput({ ...input, ...changes })),
      }),
    );
    return response.json();
  }

  const findings = async (changes, level = 'refusal') =>
    (await create(changes, '/create/preflight')).findings
      .filter(it => it.level === level)
      .map(it => it.sentence)
      .join();

  const healthy = () =>
    stage.until(
      async () =>
        (await stage.api('', undefined, { app: 'shop' })).body.verdict
          ?.reason === 'Healthy',
    );

  beforeAll(async () => {
    stage = await BackupDriver.start({
      chain: { create: settings, useAppSecrets: true },
    });
    stage.world.store.create('services', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { namespace: 'course', name: 'payments' },
      spec: {
        selector: { 'example.com/role': 'payments' },
        ports: [{ port: 80 }],
      },
    });
    await create();
    await healthy();
  });
  afterAll(() => stage.stop());

  it('reach pods and PVCs with the defaults, and no selector', () => {
    const { selector, template, volumeClaimTemplates } = set().spec;
    for (const { metadata } of [template, ...volumeClaimTemplates])
      expect(metadata.labels).toMatchObject({
        ...input.labels,
        team: 'platform',
      });
    expect(selector.matchLabels).toEqual({ app: 'shop' });
    expect(template.spec).toMatchObject({
      tolerations: [{ key: 'data' }],
      containers: [
        {
          resources: { requests: { cpu: '50m' } },
          args: expect.arrayContaining(['-datacenter=eu1']),
        },
      ],
    });
  });

  it.each([
    [{ labels: { tier: 'trusted' } }, 'allowedSettings.labels'],
    [
      { labels: { 'azure.workload.identity/use': 'true' } },
      'allowedSettings.labels',
    ],
    [{ labels: { team: 'other' } }, 'allowedSettings.labels'],
    [{ podAnnotations: { role: 'admin' } }, 'allowedSettings.podAnnotations'],
    [{ nodeSelector: { zone: 'a' } }, 'allowedSettings.nodeSelector'],
    [{ tolerations: [{ operator: 'Exists' }] }, 'allowedSettings.tolerations'],
    [
      { priorityClassName: 'system-node-critical' },
      'allowedSettings.priorityClassName',
    ],
    [
      { labels: { 'example.com/role': 'payments' } },
      'Service payments would select',
    ],
    [{ datacenter: 'eu2' }, 'datacenter'],
  ])('refuse %j in a rerun and in an update', async (changes, message) => {
    expect(await findings(changes)).toContain(message);
    const { body } = await stage.api(
      '/repair-plan',
      { repair: 'update', settings: changes },
      { app: 'shop' },
    );
    expect(
      body.error?.message ??
        body.guards.find(it => it.guard === body.refusedBy).sentence,
    ).toContain(message);
  });

  it('warn if no node has the selected label', async () => {
    expect(
      await findings(
        { name: 'other', nodeSelector: { pool: 'gone' } },
        'warning',
      ),
    ).toContain('No schedulable node has pool=gone');
  });

  it('name the selector for which an update is refused', async () => {
    const { body } = await stage.api(
      '/repair-plan',
      { repair: 'update', settings: { nodeSelector: { pool: 'gone' } } },
      { app: 'shop' },
    );
    expect(
      body.guards.find(it => it.guard === body.refusedBy).sentence,
    ).toContain('No schedulable node has pool=gone');
  });

  it('keep the pods of a rerun after the defaults have changed', async () => {
    const before = set().spec;
    await stage.backends[0].stop();
    settings.defaults = {
      labels: { team: 'new' },
      resources: { requests: { cpu: 1 } },
    };
    await stage.addBackend();
    await healthy();
    expect(await create()).toMatchObject({ outcome: 'done' });
    expect(set().spec).toEqual(before);
    await create({ name: 'later' });
    expect(
      stage.world.store.get('statefulsets', 'course', 'later').spec.template
        .spec.containers[0].resources.requests.cpu,
    ).toBe('1');
  });
});
