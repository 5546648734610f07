import { ANNOTATION_BACKUP_SCHEDULE } from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../../__testUtils__/BackupDriver';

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
    chain: {
      configure: config => ({
        ...config,
        statefulApps: {
          ...config.statefulApps,
          // Snapshots need neither a backup store nor keys.
          backups: {},
          snapshots: { enabled: true },
        },
      }),
    },
  });
});

afterAll(() => driver.stop());

const snapshots = () => driver.world.store.list('volumesnapshots', 'course');
const protection = async () => (await driver.api('')).body.protection;

it('protects an app once it is annotated, and spares the source of a Pending PVC', async () => {
  await driver.pass(20_000, 1000);
  expect(snapshots()).toEqual([]);
  expect((await protection()).state).toBe('unprotected');

  driver.annotate(ANNOTATION_BACKUP_SCHEDULE, '0 3 * * *');
  await driver.until(
    async () => (await protection()).state === 'protected',
    60_000,
  );
  const [name, ...others] = snapshots().map(it => it.metadata.name);
  expect(name).toMatch(/^www-web-0-auto-\d{8}-\d{4}$/);
  expect(others).toEqual([name.replace('web-0', 'web-1')]);
  const set = name.replace('www-web-0-', '');
  expect(driver.audited).toContainEqual(
    expect.objectContaining({ actionType: 'save', backup: set }),
  );

  const plan = async () =>
    (await driver.api(`/repair-plan?repair=delete-snapshot&snapshot=${set}`))
      .body;
  expect((await plan()).refusedBy).toBeUndefined();
  driver.world.store.create('persistentvolumeclaims', {
    metadata: { name: 'elsewhere', namespace: 'course' } as any,
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
      dataSourceRef: {
        apiGroup: 'snapshot.storage.k8s.io',
        kind: 'VolumeSnapshot',
        name,
      },
    },
  });
  await driver.pass(3000);
  expect((await plan()).guards).toContainEqual(
    expect.objectContaining({
      outcome: 'fail',
      sentence: expect.stringContaining('PVC elsewhere is still being filled'),
    }),
  );
});

it("keeps a deleted app's snapshots, and lists them among its remains", async () => {
  const names = snapshots().map(it => it.metadata.name);
  expect(names).toHaveLength(2);
  driver.world.store.delete('statefulsets', 'course', 'web');
  const url = `${driver.backends[0].url}/leftover-claims?cluster=practice&namespace=course&name=web`;
  const deleted = await driver.until(
    async () => (await (await fetch(url)).json()).deleted,
    200_000,
  );
  expect(deleted.snapshots).toEqual(names);
  expect(snapshots()).toHaveLength(2);
});
