import { LeftoverClaimsView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { OwnedApp } from '../disasters/OwnedApp';
import { deploy, postgresManifest, sql } from '../disasters/postgres';
import { capture, visit } from '../protection/pages';
import { eventually } from '../settle';
import { restoreFromStatus } from './deletedNamespace';

const NEW_CLUSTER = 'replacement';

/** States that the run's VolumeSnapshotClass is `remote`, with the usual policy of a cloud. */
async function stateRemote({ run }: OwnedApp): Promise<void> {
  const patch = {
    metadata: { annotations: { 'stateful-apps.io/copy-location': 'remote' } },
    deletionPolicy: 'Delete',
  };
  await run.kubectl.run([
    'patch',
    `volumesnapshotclass/${run.prefix}-cluster`,
    '--type=merge',
    `-p=${JSON.stringify(patch)}`,
  ]);
}

/** Deletes every object of the app. A lost cluster deletes nothing in the storage, which `Retain` imitates. */
async function loseObjects(app: OwnedApp): Promise<void> {
  const { kubectl } = app.run;
  const { namespace } = app.ref;
  const contents = (await kubectl.get(['volumesnapshotcontents']))
    .filter(it => it.spec.volumeSnapshotRef.namespace === namespace)
    .map(it => `volumesnapshotcontent/${it.metadata.name}`);
  await kubectl.run([
    'patch',
    ...contents,
    '--type=merge',
    '-p={"spec":{"deletionPolicy":"Retain"}}',
  ]);
  await app.kubectl('delete', 'namespace', namespace);
  await app.kubectl('delete', ...contents);
}

/** The command that the old app's page shows for its newest set. */
function importCommand({ backend, ref }: OwnedApp): Promise<string> {
  return eventually(
    120_000,
    async () => {
      const { lost, deleted } = (await backend.api.get(
        `/api/stateful-apps/leftover-claims?${new URLSearchParams({ ...ref })}`,
      )) as LeftoverClaimsView;
      assert.equal(deleted, undefined);
      return (
        lost?.[0].retained?.items[0].command ??
        assert.fail('No import is shown.')
      );
    },
    3_000,
  );
}

/** PostgreSQL loses its cluster, and returns on one of another name by the pages alone. */
export async function clusterLost(old: OwnedApp): Promise<void> {
  const { run, backend, ref } = old;
  const app = new OwnedApp(run, backend, 'lost', ref.namespace);
  app.ref.cluster = NEW_CLUSTER;
  let command = '';
  await stateRemote(old);
  await old.step('a scheduled set survives the cluster', async () => {
    await deploy(old);
    await sql(old, 'create table orders as select generate_series(1, 1000)');
    await old.reached(
      await old.start({ repair: 'set-schedule', schedule: '24h' }),
    );
    await eventually(
      240_000,
      async () => {
        const { protection } = await old.view();
        assert.equal(protection?.survives?.cluster, 'yes', protection?.reason);
      },
      3_000,
    );
  });
  await old.step("the old app's page shows the import", async () => {
    await backend.reconnectAs(NEW_CLUSTER, () => loseObjects(old));
    command = await importCommand(old);
  });
  await old.step('the same owner has the rows back', async () => {
    await run.kubectl.script(`${command}\n${command}`, 120_000);
    // The administrator's RoleBinding went with the namespace.
    await run.allowRepairing(ref.namespace);
    await restoreFromStatus({ app, manifest: postgresManifest });
    assert.equal(await sql(app, 'select count(*) from orders'), '1000');
  });
  await old.step('the page names the new cluster as the target', () =>
    visit(old, async page => {
      await page.getByRole('button', { name: 'Show import' }).click();
      await page.getByText('context of the new cluster').waitFor();
      await capture(old, page, 'lost-cluster');
    }),
  );
}
