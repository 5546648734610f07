import { wholeView } from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../../__testUtils__/BackupDriver';

const DAY = 24 * 3_600_000;
const PAGE = '/usr/share/nginx/html/index.html';
const COPY = { repair: 'copy-snapshot', snapshot: 'first' };

jest.setTimeout(120_000);

let driver: BackupDriver;

beforeAll(async () => {
  driver = await BackupDriver.start({
    set: 'web',
    snapshots: true,
    prepare: ({ world: { store } }) => {
      for (const { metadata } of store.list('statefulsets', 'course'))
        if (metadata.name !== 'web')
          store.delete('statefulsets', 'course', metadata.name);
    },
  });
  await driver.repair({ repair: 'snapshot-volumes', name: 'first' });
});

afterAll(() => driver.stop());

async function sh(pod: string, script: string): Promise<string> {
  const { stdout } = await driver.during(
    driver.world.runtime.exec('course', pod, { command: ['sh', '-c', script] }),
  );
  return Buffer.from(stdout).toString();
}

const listed = async () => (await driver.api('')).body.snapshots.copy;
const lastRestore = async () =>
  (await driver.api('')).body.protection.lastRestore;
const copyPod = () => driver.world.store.get('pods', 'course', 'web-copy');
const left = () =>
  ['pods', 'persistentvolumeclaims', 'persistentvolumes', 'endpointslices']
    .flatMap(it => driver.world.store.list(it))
    .filter(it => JSON.stringify(it).includes('web-copy'))
    .map(it => it.kind);
const gone = () =>
  driver.until(async () => left().length === 0 && !(await listed()), 180_000);

it('has the files of the snapshot beside the live app, until it is deleted', async () => {
  await sh('web-1', `echo damaged > ${PAGE}`);
  const run = await driver.repair({ ...COPY, ordinal: 1 });
  expect(run).toMatchObject({
    state: 'done',
    why: expect.stringContaining('kubectl -n course exec -it web-copy -- sh'),
  });
  await driver.until(() => copyPod().status.phase === 'Running', 60_000);
  await driver.pass(5_000);
  expect(await sh('web-copy', `cat ${PAGE}`)).toContain('web-1');
  await sh('web-copy', `echo edited > ${PAGE}`);
  expect(await sh('web-1', `cat ${PAGE}`)).toBe('damaged\n');
  expect(left()).toEqual(['Pod', 'PersistentVolumeClaim', 'PersistentVolume']);
  expect(wholeView((await driver.api('')).body)).toMatchObject({
    leftoverClaims: [],
    verdict: { reason: 'Healthy' },
    snapshots: {
      copy: { snapshot: 'first', ordinal: 1, state: 'provisioned' },
    },
  });

  expect(await driver.repair({ repair: 'delete-copy' })).toMatchObject({
    state: 'done',
  });
  await gone();
  expect(await lastRestore()).toBeUndefined();
});

it('shows why its pod does not start', async () => {
  const { store } = driver.world;
  const commit = store.commit.bind(store);
  const breaking = jest
    .spyOn(store, 'commit')
    .mockImplementation((resource, type, object, previous) => {
      if (resource === 'pods' && type === 'ADDED')
        object.spec.containers[0].image = 'nowhere/nothing:1';
      return commit(resource, type, object, previous);
    });
  await driver.repair(COPY);
  breaking.mockRestore();
  expect(
    await driver.until(async () => (await listed())?.problem, 60_000),
  ).toContain('nowhere/nothing:1');
  await driver.repair({ repair: 'delete-copy' });
  await gone();
});

it('is deleted when it expires', async () => {
  // Simulating a whole day takes a minute, so its PVC is created almost a day old.
  const { store } = driver.world;
  const commit = store.commit.bind(store);
  const createdAt = new Date(driver.now() - DAY + 90_000).toISOString();
  const aging = jest
    .spyOn(store, 'commit')
    .mockImplementation((resource, type, object, previous) => {
      if (resource === 'persistentvolumeclaims' && type === 'ADDED')
        object.metadata.creationTimestamp = createdAt;
      return commit(resource, type, object, previous);
    });
  await driver.repair(COPY);
  aging.mockRestore();
  const { expiresAt } = await driver.until(listed, 60_000);
  await gone();
  expect(driver.now()).toBeGreaterThanOrEqual(Date.parse(expiresAt));
});

it('leaves another pod of its name alone', async () => {
  const { store } = driver.world;
  const { metadata } = store.create('pods', {
    metadata: { name: 'web-copy', namespace: 'course' },
    spec: { containers: [{ name: 'own', image: 'nginx' }] },
  });
  expect(await driver.repair(COPY)).toMatchObject({
    state: 'stopped',
    why: expect.stringContaining('Pod web-copy exists already'),
  });
  expect(copyPod().metadata.uid).toBe(metadata.uid);
  store.delete('pods', 'course', 'web-copy', { gracePeriodSeconds: 0 });
});

it('deletes its pod again if that gets no PVC', async () => {
  const { store } = driver.world;
  store.create('persistentvolumeclaims', {
    metadata: { name: 'web-copy-www', namespace: 'course' },
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Mi' } },
    },
  });
  expect(await driver.repair(COPY)).toMatchObject({
    state: 'stopped',
    why: expect.stringContaining('Another PVC has the name web-copy-www.'),
  });
  await driver.until(() => !copyPod(), 60_000);
  store.delete('persistentvolumeclaims', 'course', 'web-copy-www');
  await gone();
});
