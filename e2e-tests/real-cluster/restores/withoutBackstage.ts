import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OwnedApp } from '../disasters/OwnedApp';
import { saved, sql } from '../disasters/postgres';
import { followRecipe } from '../protection/recipe';
import { eventually } from '../settle';

async function play(app: OwnedApp, directory: string): Promise<void> {
  const get = (what: string, path: string) =>
    app.kubectl('get', what, `-o=jsonpath={${path}}`);
  const rows = () => sql(app, 'select count(*) from orders');
  const swap = (folder: string) =>
    followRecipe(app, 'Swap the volumes', { folder, replicas: '1' }, directory);
  const whenScaled = (policy: string) =>
    app.kubectl(
      'patch',
      'statefulset/postgres',
      `-p={"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"${policy}"}}}`,
    );

  await saved(app);
  await app.step('the manifests are saved', async () => {
    await sql(app, 'delete from orders where generate_series > 10');
    const snapshots = await get('volumesnapshots', '.items[*].metadata.name');
    await followRecipe(
      app,
      "Save the PVCs' manifests",
      { snapshots },
      directory,
    );
  });
  await app.step('it refuses if scaling down deletes the PVC', async () => {
    await whenScaled('Delete');
    // The error starts with the script, which has the message too.
    await assert.rejects(swap('restored'), /whenScaled to Retain\.$/);
    assert.equal(await get('statefulset/postgres', '.spec.replicas'), '1');
    await whenScaled('Retain');
  });
  await app.step('the rows return', async () => {
    await swap('restored');
    await app.ready();
    assert.equal(await rows(), '1000');
  });
  await app.step('the plugin reports no loss', () =>
    eventually(
      90_000,
      async () => {
        const { verdict, loss } = await app.view();
        assert.equal(verdict.state, 'healthy', verdict.sentence);
        assert.equal(loss, undefined);
      },
      3_000,
    ),
  );
  await app.step('the same commands go back', async () => {
    await swap('before');
    await app.ready();
    assert.equal(await rows(), '10');
  });
}

/** PostgreSQL is restored, and the restore undone, with only kubectl and the manual's commands. */
export async function restoredWithoutBackstage(app: OwnedApp): Promise<void> {
  const { kubectl } = app.run;
  const directory = await mkdtemp(join(tmpdir(), 'restore-'));
  try {
    await play(app, directory);
  } finally {
    await rm(directory, { recursive: true });
    // Retained volumes would outlive the run's namespaces.
    for (const { metadata, spec } of await kubectl.get(['pv']))
      if (spec.claimRef?.namespace === app.ref.namespace)
        await app.kubectl(
          'patch',
          `pv/${metadata.name}`,
          '-p={"spec":{"persistentVolumeReclaimPolicy":"Delete"}}',
        );
  }
}
