import { cp, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { BackupDriver } from '../__testUtils__/BackupDriver';

jest.setTimeout(300_000);

const MINUTE = 60_000;
const ADMIN = {
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'User',
  metadata: { name: 'mock', namespace: 'default' },
};

describe('an installation without a backup store', () => {
  let stage: BackupDriver;
  afterEach(() => stage.stop());

  const restart = async () => {
    for (const backend of stage.backends) await backend.stop();
    await stage.addBackend();
    await stage.verdict('Healthy');
  };
  const alerts = () =>
    stage.notifications.filter(({ payload }) => payload.topic === 'backup');

  /** Takes a backup, and then names its directory by a relative path, as the former default was. */
  async function upgrade(statefulApps: object = { access: 'policy' }) {
    const backups: Record<string, any> = {};
    const configure = config => ({
      ...config,
      statefulApps: { ...config.statefulApps, ...statefulApps },
    });
    const entities = [ADMIN];
    stage = await BackupDriver.start({
      backups,
      entities,
      chain: { configure },
    });
    const { backupId } = await stage.backUp();
    backups.store = { directory: relative('.', stage.directory) };
    backups.schedule = '1 min';
    await restart();
    return { backups, backupId: backupId! };
  }

  it('restores what is there, takes no backup, and resumes with a copy', async () => {
    const { backups, backupId } = await upgrade();
    await stage.until(() => alerts().length > 0);
    const view = await stage.list();
    expect(view).toMatchObject({
      items: [{ id: backupId }],
      runs: [{ backupId }],
      status: { state: 'failed' },
      storeError: expect.stringContaining(`backups in ${stage.directory} to`),
    });
    // Without administrators, the owners are told.
    expect(alerts()[0].payload.description).toContain(view.storeError);
    const refusal = {
      status: 409,
      body: { error: { message: view.storeError } },
    };
    expect(await stage.api('/backups', {})).toMatchObject(refusal);
    const { body: file } = await stage.api(`/backups/${backupId}/download`);
    expect(await stage.api('/backups/upload', file)).toMatchObject(refusal);
    const setup = await stage.during(
      fetch(`${stage.backends[0].url}/setup/check`, { method: 'POST' }).then(
        it => it.json(),
      ),
    );
    expect(setup.checks.find(it => it.id === 'backup-store')).toMatchObject({
      status: 'failed',
      message: view.storeError,
    });

    const run = await stage.repair({ repair: 'restore', backup: backupId });
    expect(run.state).toBe('done');
    const { items } = await stage.list();
    expect(items.map(it => it.trigger)).toEqual(['safety', 'manual']);

    const directory = await mkdtemp(join(tmpdir(), 'persistent-'));
    try {
      await cp(stage.directory, directory, { recursive: true });
      const files = await readdir(stage.directory, { recursive: true });
      backups.store = { directory };
      await restart();
      const resumed = await stage.until(async () => {
        const it = await stage.list();
        return it.items.length > items.length && it.status.state === 'ok' && it;
      });
      expect(resumed.storeError).toBeUndefined();
      expect(resumed.items).toEqual(expect.arrayContaining(items));
      expect(await readdir(stage.directory, { recursive: true })).toEqual(
        files,
      );
    } finally {
      for (const backend of stage.backends) await backend.stop();
      await rm(directory, { recursive: true });
    }
  });

  it('alerts its administrators once', async () => {
    await upgrade({ access: { adminGroups: ['user:default/mock'] } });
    await stage.addBackend();
    await stage.until(() => alerts().length > 0);
    await restart();
    await stage.pass(3 * MINUTE, 1000);
    expect(alerts()).toMatchObject([
      {
        recipients: { entityRef: ['user:default/mock'] },
        payload: { description: (await stage.list()).storeError },
      },
    ]);
  });
});
