import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { CLUSTER } from '../backend/settings';
import { Backend } from '../backend/startBackend';
import { playStories } from '../change/appsChanged';
import { ChangedApp } from '../change/ChangedApp';
import { offeredRestore } from '../change/restores';
import { untilHealthy } from '../create/directCreation';
import { Run } from '../Run';
import { eventually } from '../settle';

const FORMER = 'former';

async function renamed(app: ChangedApp, backend: Backend): Promise<void> {
  const config = await readFile(backend.configFile, 'utf8');
  const nameCluster = async (cluster: string) => {
    await writeFile(
      backend.configFile,
      config.replaceAll(`name: ${CLUSTER}\n`, `name: ${cluster}\n`),
    );
    await backend.restart();
    await untilHealthy(app.run, { ...app.ref, cluster });
  };
  const schedule = (text: string) =>
    app.kubectl(
      'annotate',
      '--overwrite',
      'statefulset/app',
      `stateful-apps.io/backup-schedule=${text}`,
    );
  const untilBackedUp = (cluster: string) =>
    eventually(
      180_000,
      async () => {
        const { backup } = await app.run.api.app({ ...app.ref, cluster });
        assert.equal(backup?.state, 'ok');
      },
      2_000,
    );

  await app.step('a scheduled backup is taken under the old name', async () => {
    await app.create(app.consul({ preset: 'course' }));
    await app.sh(0, 'consul kv put kept yes');
    await nameCluster(FORMER);
    await schedule('1h');
    await untilBackedUp(FORMER);
    await schedule('off');
  });
  await app.step('the app has that backup under the new name', async () => {
    await nameCluster(CLUSTER);
    await untilBackedUp(CLUSTER);
  });
  await app.step('all servers are lost, and restored', async () => {
    await app.kubectl(
      'delete',
      'pod',
      '-l=app=app',
      '--force',
      '--grace-period=0',
    );
    await app.operate(await offeredRestore(app));
    await untilHealthy(app.run, app.ref);
    assert.equal(await app.sh(2, 'consul kv get kept'), 'yes');
  });
}

/** Renames the cluster in the config between a backup and its restore. */
export async function clusterRenamed(run: Run): Promise<void> {
  // A selection of stories is meant for another stage.
  if ((process.env.CHANGE_STORIES ?? 'renamed') !== 'renamed') return;
  await playStories(run, 'renamed', { renamed });
}
