import { RestoreTest } from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../../__testUtils__/BackupDriver';

jest.setTimeout(180_000);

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

const left = (...resources: string[]) =>
  resources
    .flatMap(it => driver.world.store.list(it))
    .filter(it => JSON.stringify(it).includes('-restore-test-'));
const ALL = ['pods', 'persistentvolumeclaims', 'persistentvolumes'];

/** Starts a test whose pod gets its volume, and then never starts. */
async function startStuck(): Promise<RestoreTest> {
  const { store } = driver.world;
  const commit = store.commit.bind(store);
  const breaking = jest
    .spyOn(store, 'commit')
    .mockImplementation((resource, type, object, previous) => {
      if (resource === 'pods' && type === 'ADDED')
        object.spec.containers[0].image = 'nowhere/nothing:1';
      return commit(resource, type, object, previous);
    });
  const { body } = await driver.api('/restore-tests', { snapshot: 'first' });
  await driver.until(() => left(...ALL).length === 3, 60_000);
  breaking.mockRestore();
  await driver.pass(2000);
  return body;
}

/** Waits until a test has ended, and nothing of it is left. */
async function ended({ id }: RestoreTest): Promise<RestoreTest> {
  const test = await driver.until(async () => {
    const { body } = await driver.api(`/restore-tests/${id}`);
    return body.finishedAt && body;
  }, 120_000);
  await driver.until(() => left(...ALL).length === 0, 180_000);
  return test;
}

it('is finished by the next backend after one was killed', async () => {
  const { body } = await driver.api('/restore-tests', {});
  await driver.until(() => left('pods').length > 0, 60_000);
  driver.backends[0].kill();
  await driver.addBackend();
  expect(await ended(body)).toMatchObject({ state: 'passed' });
});

it('gives way to a restore, and refuses a second test meanwhile', async () => {
  const test = await startStuck();
  expect((await driver.api('/restore-tests', { ordinal: 1 })).status).toBe(409);
  const run = await driver.repair({
    repair: 'restore-volumes',
    snapshot: 'first',
  });
  expect(run.state).toBe('done');
  expect(await ended(test)).toMatchObject({
    code: 'GaveWay',
    reason: expect.stringContaining('operation'),
  });
});

it('frees a retained volume, also if its pod was deleted while no backend ran', async () => {
  const { store } = driver.world;
  const test = await startStuck();
  driver.backends[0].kill();
  const [pod, volume] = left('pods', 'persistentvolumes');
  store.update('persistentvolumes', undefined, volume.metadata.name, draft => {
    draft.spec.persistentVolumeReclaimPolicy = 'Retain';
  });
  store.delete('pods', 'course', pod.metadata.name);
  await driver.until(() => left(...ALL).length === 1, 60_000);
  await driver.addBackend();
  expect(await ended(test)).toMatchObject({ code: 'GaveWay' });
});

it('does not keep its snapshot from being deleted', async () => {
  const test = await startStuck();
  const run = await driver.repair({
    repair: 'delete-snapshot',
    snapshot: 'first',
  });
  expect(run.state).toBe('done');
  expect(await ended(test)).toMatchObject({ code: 'GaveWay' });
});
