import request from 'supertest';
import { parse } from 'yaml';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { expectDescribed } from '../__testUtils__/openApi';
import { rawNode, rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';

const APP = '/apps/{cluster}/{namespace}/{name}';
const PATH = '/apps/one/course/consul';

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('the recommendations', () => {
  let plugin: Awaited<ReturnType<typeof startPlugin>>;
  const gateway = new FakeGateway();
  const set = rawStatefulSet('consul', {
    replicas: 3,
    image: 'hashicorp/consul:1.22',
  });

  async function advice() {
    const { status, body } = await request(plugin.url).get(`${PATH}/advice`);
    expectDescribed(`${APP}/advice`, status, body);
    return body;
  }

  async function reasons(): Promise<string[]> {
    return (await advice()).items.map((it: any) => it.reason);
  }

  async function until(found: (all: string[]) => boolean): Promise<string[]> {
    let all = await reasons();
    while (!found(all)) {
      await new Promise(resolve => setTimeout(resolve, 10));
      all = await reasons();
    }
    return all;
  }

  /** Waits for the view's counts, which lag slightly behind the objects. */
  async function viewThatCounts(medium: number) {
    for (;;) {
      const { body } = await request(plugin.url).get(PATH);
      if (body.advice?.medium === medium) return body;
      await new Promise(resolve => setTimeout(resolve, 10));
    }
  }

  beforeAll(async () => {
    gateway.put('statefulsets', set);
    for (const ordinal of [0, 1, 2]) {
      gateway.put('pods', rawPod('consul', ordinal));
      gateway.put('nodes', rawNode(`node-${ordinal + 1}`));
    }
    plugin = await startPlugin({ gateway });
    await plugin.ready(PATH);
    let notChecked = [{}];
    while (notChecked.length > 0) ({ notChecked } = await advice());
  });

  afterAll(() => plugin.stop());

  it('are sorted by severity', async () => {
    const { items, asOf } = await advice();
    expect(items.map((it: any) => [it.severity, it.reason])).toEqual([
      ['high', 'NoPersistence'],
      ['high', 'NotKeptApart'],
      ['medium', 'NoDisruptionBudget'],
      ['medium', 'ReadyBeforeVoting'],
      ['medium', 'NoBackup'],
      ['low', 'DoesNotLeave'],
      ['low', 'MinQuorumZero'],
    ]);
    expect(Date.parse(asOf)).not.toBeNaN();
    const [, apart] = items;
    expect(apart.evidence).toContainEqual({
      object: 'Node/node-1',
      field: 'pods',
      value: 'consul-0, consul-1, consul-2',
    });
    expect(apart.commands).toContain(
      'kubectl -n course patch statefulset consul --type=strategic --patch-file=advice.yaml',
    );
    expect(parse(apart.patch.yaml)).toMatchObject({
      spec: { template: { spec: { affinity: { podAntiAffinity: {} } } } },
    });
  });

  it('are counted in the view, which stays below 6 kB', async () => {
    const body = await viewThatCounts(3);
    expectDescribed(APP, 200, body);
    expect(body.advice).toEqual({ high: 2, medium: 3, low: 2 });
    expect(JSON.stringify(body).length).toBeLessThan(6_000);
  });

  it('disappear from the list and the view once applied', async () => {
    gateway.put('poddisruptionbudgets', {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'consul', namespace: 'course', uid: 'budget' },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'consul' } } },
    });
    await until(all => !all.includes('NoDisruptionBudget'));
    const { advice: counts } = await viewThatCounts(2);
    expect(counts).toEqual({ high: 2, medium: 2, low: 2 });
  });

  it('point to the source instead of giving commands if Argo CD manages the StatefulSet', async () => {
    const managed = structuredClone(set);
    managed.metadata.resourceVersion = '2';
    managed.metadata.annotations = {
      'argocd.argoproj.io/tracking-id': 'shop:apps/StatefulSet:course/consul',
    };
    gateway.put('statefulsets', managed);
    await until(all => all.includes('ManagedBySource'));
    const { items, source } = await advice();
    expect(source).toEqual({ tool: 'Argo CD', name: 'shop' });
    for (const { where } of items) {
      expect(where).toMatch(/^In Argo CD’s Application shop\. /);
    }
    const changes = items.filter((it: any) => it.patch);
    expect(changes.length).toBeGreaterThan(0);
    expect(changes.filter((it: any) => it.commands)).toEqual([]);
  });

  it('return 404 for an unknown app', async () => {
    const { status, body } = await request(plugin.url).get(
      '/apps/one/course/nothing/advice',
    );
    expectDescribed(`${APP}/advice`, 404, body);
    expect(status).toBe(404);
    expect(body.error.message).toMatch(/no StatefulSet nothing/);
  });
});
