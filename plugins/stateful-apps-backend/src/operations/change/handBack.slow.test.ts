import {
  parseConsulInput,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { withoutStoredOutput } from '@stateful-apps/backstage-plugin-common/internal';
import { RepairDriver } from '../../__testUtils__/RepairDriver';

jest.setTimeout(600_000);

const ref = { cluster: 'practice', namespace: 'course', name: 'app' };
const UPDATE = {
  repair: 'update',
  settings: { resources: { limits: { memory: '1Gi' } } },
};
const partition = value => ({
  type: 'RollingUpdate',
  rollingUpdate: { partition: value },
});
let stage;

afterEach(() => stage.stop());

async function start(create = parseNginxInput(ref)) {
  stage = await RepairDriver.start('claim', 'app', { create });
}

const run = async request => stage.ended(await stage.repair(request));
const strategy = () =>
  stage.world.store.get('statefulsets', 'course', 'app').spec.updateStrategy;
const verdict = async () => (await stage.api('')).body.verdict;
const deploy = spec =>
  stage.write('source', {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'app' },
    spec,
  });

it('returns a partition to the source, which can then change and remove it', async () => {
  await start();
  await deploy({ updateStrategy: partition(2) });
  expect((await verdict()).reason).toBe('Healthy');
  stage.killAtEachBoundary();
  expect((await run(UPDATE)).state).toBe('done');
  expect(strategy()).toEqual(partition(2));
  await deploy({ updateStrategy: partition(1) });
  await deploy({});
  expect(strategy()).toEqual(partition(0));
});

it('keeps the OnDelete that the source has set since a stopped run', async () => {
  await start();
  await run({ repair: 'update', settings: { image: 'busybox:latest' } });
  await deploy({ updateStrategy: { type: 'OnDelete' } });
  expect((await run({ repair: 'roll-back' })).state).toBe('done');
  expect(strategy()).toEqual({ type: 'OnDelete' });
  const { metadata } = await deploy({ updateStrategy: partition(1) });
  expect(Object.keys(metadata.annotations).join()).not.toMatch(
    /strategy|managers/,
  );
});

it.each(['free-rollout', 'restart', 'roll-back'])(
  'offers %s for a partition that 0.3.0 left',
  async repair => {
    await start();
    await stage.write('stateful-apps', {
      spec: { updateStrategy: partition(2) },
    });
    if (repair !== 'free-rollout')
      await deploy({
        template: { metadata: { annotations: { changed: 'yes' } } },
      });
    expect(await verdict()).toMatchObject({
      reason: 'OperationUnfinished',
      next: { requests: expect.arrayContaining([{ repair }]) },
    });
    expect((await run({ repair })).state).toBe('done');
    expect(strategy()).toEqual(partition(0));
    expect(
      (await stage.pods()).filter(it => it.metadata.annotations?.changed),
    ).toHaveLength(repair === 'restart' ? 2 : 0);
    await deploy({ updateStrategy: partition(1) });
  },
);

it('stops no server for a configuration that Consul rejects, and keeps its words out of the result', async () => {
  const input = { servers: 1, image: '1.22', tls: false, acls: false };
  await start(parseConsulInput({ ...ref, ...input }));
  const { containers } = structuredClone(
    stage.world.store.get('statefulsets', 'course', 'app').spec.template.spec,
  );
  containers[0].args.push('-hcl=retired = true');
  await stage.write('source', {
    spec: { updateStrategy: partition(1), template: { spec: { containers } } },
  });
  const pods = await stage.pods();
  const { state, why, steps } = await run({
    repair: 'upgrade',
    image: '1.22.5',
  });
  expect(state).toBe('stopped');
  expect(why).not.toContain('retired');
  expect(steps.flatMap(it => it.notes).find(it => it.output).output).toContain(
    'retired',
  );
  expect(JSON.stringify(withoutStoredOutput(steps))).not.toContain('retired');
  expect(await stage.pods()).toEqual(pods);
});
