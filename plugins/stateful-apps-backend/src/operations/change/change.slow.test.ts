import {
  CreateAppRequest,
  parseConsulInput,
  parseNginxInput,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { RepairDriver } from '../../__testUtils__/RepairDriver';

jest.setTimeout(600_000);

const ref = { cluster: 'practice', namespace: 'course', name: 'app' };
const consul = (input = {}) =>
  parseConsulInput({
    ...ref,
    antiAffinity: { type: 'preferred' },
    tls: false,
    acls: false,
    ...input,
  });
const NEWER = 'hashicorp/consul:1.22.5';
let stage: RepairDriver;

afterEach(() => stage.stop());

async function start(create: CreateAppRequest): Promise<void> {
  stage = await RepairDriver.start('claim', 'app', { create });
}

const run = async (request: RepairRequest) =>
  stage.ended(await stage.repair(request));
const containers = async () =>
  (await stage.pods()).map(it => it.spec.containers[0]);
const uids = async () => (await stage.pods()).map(it => it.metadata.uid);
const done = why => ({ state: 'done', why });

describe('with a backend that dies before and after each step', () => {
  it('upgrades, and rolls back', async () => {
    await start(consul({ image: '1.22' }));
    await stage.ask('app-0', '/v1/kv/a', 'kept');
    const deaths = stage.killAtEachBoundary();
    expect(
      await run({ repair: 'upgrade', image: NEWER.split(':')[1] }),
    ).toMatchObject({
      state: 'done',
      why: expect.stringMatching(/^All servers run Consul \d/),
    });
    expect(deaths.size).toBeGreaterThanOrEqual(18);
    expect(await containers()).toMatchObject(Array(3).fill({ image: NEWER }));

    stage.killAtEachBoundary();
    const back = await run({ repair: 'roll-back' });
    expect(back).toMatchObject(done('The earlier pod template is restored.'));
    expect(back.plan.why).toContain(`from ${NEWER} to hashicorp/consul:1.22.`);
    expect(back.plan.steps[0].action?.type).toBe('save-snapshot');
    expect(await containers()).toMatchObject(
      Array(3).fill({ image: 'hashicorp/consul:1.22' }),
    );
    expect((await stage.ask('app-0', '/v1/kv/a?raw'))?.text).toBe('kept');
  });

  it('grows one server to three with a new setting', async () => {
    await start(consul({ servers: 1 }));
    await stage.ask('app-0', '/v1/kv/a', 'kept');
    stage.killAtEachBoundary();
    const resources = { limits: { memory: '1Gi' } };
    expect(
      await run({ repair: 'update', settings: { servers: 3, resources } }),
    ).toMatchObject(done('The settings are applied.'));
    expect(await containers()).toMatchObject(Array(3).fill({ resources }));
    expect((await stage.ask('app-2', '/v1/kv/a?raw'))?.text).toBe('kept');
  });

  it('renews the certificate, and keeps the pods', async () => {
    await start(consul({ tls: true }));
    const before = await uids();
    stage.killAtEachBoundary();
    expect(await run({ repair: 'renew-certificate' })).toMatchObject(
      done('The servers have a new certificate.'),
    );
    expect(await uids()).toEqual(before);
    expect(await stage.findSecrets('PRIVATE KEY')).toEqual([]);
  });
});

it('stops no server for an image that does not exist', async () => {
  await start(consul());
  const before = await uids();
  expect(await run({ repair: 'upgrade', image: `${NEWER}5` })).toMatchObject({
    state: 'stopped',
    why: expect.stringMatching(/cannot be pulled/),
  });
  await stage.pass(5_000);
  expect(await uids()).toEqual(before);
  expect(
    stage.world.store.get('pods', 'course', 'app-upgrade-check'),
  ).toBeUndefined();
});

it.each(['update', 'rerun'])(
  'lets surplus servers leave first in a shrinking %s',
  async way => {
    await start(consul({ servers: 5 }));
    const id =
      way === 'update' &&
      (await stage.repair({ repair: 'update', settings: { servers: 3 } }));
    const kept = (await uids()).slice(0, 3);
    const rerun = id || stage.create(consul({ servers: 3 }));
    const left = await stage.until(async () => {
      const pods = await stage.pods();
      return pods.some(
        ({ metadata }) =>
          kept.includes(metadata.uid) && metadata.deletionTimestamp,
      )
        ? pods.length
        : undefined;
    });
    expect(left).toBe(3);
    expect(id ? (await stage.ended(id)).state : (await rerun).outcome).toBe(
      'done',
    );
  },
);

it('keeps the min_quorum that the cluster has stored, and warns of it', async () => {
  await start(consul());
  const { state, plan } = await run({
    repair: 'update',
    settings: { servers: 5 },
  });
  expect(state).toBe('done');
  expect(JSON.stringify(plan)).toMatch(/min_quorum stays 2.*-min-quorum=3/);
  expect((await containers())[0].args.join()).toContain('min_quorum = 2');
});

it('replaces no pod in a rerun that omits what kubectl added', async () => {
  const request = (servers: number) => consul({ servers, minQuorum: 2 });
  await start(request(3));
  const spec = { imagePullSecrets: [{ name: 'registry' }] };
  await stage.act({
    kind: 'patch-set',
    patch: { spec: { template: { spec } } },
  });
  await stage.pass(240_000);
  // This leaves bootstrap-expect at 3, so the pod template differs from a new app's.
  expect(await run({ repair: 'scale', replicas: 5 })).toMatchObject(
    done(expect.stringMatching(/ has 5 replicas\.$/)),
  );
  const { outcome, changes, preflight } = await stage.create(request(5));
  expect(outcome).toBe('done');
  expect(changes.find(it => it.object.kind === 'StatefulSet')?.diff).toEqual(
    [],
  );
  expect(JSON.stringify(preflight)).not.toContain('This changes');
});

it('scales nginx, reruns it without a conflict, and corrects a broken image', async () => {
  const nginx = (input = {}) => parseNginxInput({ ...ref, ...input });
  await start(nginx());
  expect(await run({ repair: 'scale', replicas: 3 })).toMatchObject(
    done(expect.stringMatching(/ has 3 replicas\.$/)),
  );
  expect((await stage.create(nginx({ image: 'nginx:mistyped' }))).outcome).toBe(
    'done',
  );
  await stage.pass(60_000);
  expect((await stage.create(nginx({ image: 'nginx:1.29' }))).notes).toEqual([
    expect.stringMatching(/free-rollout is replacing app-2/),
  ]);
  await stage.pass(60_000);
  expect(await containers()).toMatchObject(
    Array(3).fill({ image: 'nginx:1.29' }),
  );
});
