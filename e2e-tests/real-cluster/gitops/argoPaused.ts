import { AdviceView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { appPath } from '../backend/appPath';
import { manifest } from '../cluster/manifest';
import { eventually } from '../settle';
import { ArgoApp, commandsQuoted } from './ArgoApp';
import { deployNginx, FILE, manualCommands, orphanForSize } from './nginx';
import { Manifest } from './SyncedApp';

function untilApplication(
  { argoCd, name }: ArgoApp,
  check: (application: Manifest) => unknown,
): Promise<void> {
  return eventually(
    300_000,
    async () => {
      const application = await argoCd.get(name);
      assert(check(application), JSON.stringify(application));
    },
    3_000,
  );
}

/** A disk grows, although its owner has first changed the size in Git, and then broken the source. */
export async function grownDespiteRetries(synced: ArgoApp): Promise<void> {
  const { app, argoCd } = synced;
  const { storageClass } = app.run.storage;
  Object.assign(synced.application.spec.syncPolicy, {
    syncOptions: ['ServerSideApply=true'],
    retry: { limit: 100, backoff: { duration: '10s', factor: 1 } },
  });
  await app.step('nginx is synced', () =>
    deployNginx(synced, { type: 'claim', storageClass, size: '100Mi' }, 1),
  );
  await synced.step({ repair: 'expand-volumes', size: '200Mi' });
  await app.step('the pause ends a sync that retries', async () => {
    const [template] = synced.set.spec.volumeClaimTemplates;
    template.spec.resources.requests.storage = '200Mi';
    await synced.push();
    await untilApplication(synced, it => it.status.operationState.retryCount);
    // Argo CD skips invalid YAML unless it looks like a manifest.
    await argoCd.push(synced.name, 'apiVersion: v1\nkind: Pod\nmetadata: [');
    await untilApplication(
      synced,
      it => it.operation && /ComparisonError/.test(JSON.stringify(it.status)),
    );
    assert(await synced.pauseByManual());
    assert.equal((await argoCd.get(synced.name)).operation, undefined);
  });
  await app.step('the advice aligns the PVC template', async () => {
    const before = await synced.identity();
    const { items } = (await app.run.api.get(
      `${appPath(app.ref)}/advice`,
    )) as AdviceView;
    const { remedy } = items.find(it => it.reason === 'VolumeSizeDrift')!;
    await synced.script(commandsQuoted(remedy)[0]);
    await orphanForSize(synced, '200Mi');
    await synced.push();
    const [, , sync] = await manualCommands(synced, 'Grow a disk');
    await synced.script(sync).catch(async error => {
      // The manual announces this failure: Argo CD tracks the orphaned pods.
      assert.match(error.message, /resources require pruning/);
      assert(await synced.tracksByLabel());
    });
    await synced.settle();
    await synced.syncsQuietly();
    assert.deepEqual(await synced.identity(), before);
    return remedy;
  });
  await synced.step({ repair: 'snapshot-volumes', name: 'first' });
  await app.step('a file is deleted', () => app.sh(0, `rm ${FILE}`));
  await synced.step({ repair: 'restore-volumes', snapshot: 'first' });
}

/** An ApplicationSet and a parent Application each revert a pause, until the manual's remedy. */
export async function pausedUnderParents(synced: ArgoApp): Promise<void> {
  const { app, argoCd, name, application } = synced;
  const reverts = async () => {
    await synced.pauseByManual();
    await untilApplication(synced, it => it.spec.syncPolicy?.automated);
  };
  /** A refresh takes longer than either controller needs to revert. */
  const holds = async () => {
    assert(await synced.pauseByManual());
    await synced.push();
    await argoCd.cli('app', 'get', name, '--hard-refresh');
    assert.equal(
      (await argoCd.get(name)).spec.syncPolicy?.automated,
      undefined,
    );
  };
  let home = '';
  await app.step('an ApplicationSet ignores the sync policy', async () => {
    synced.source = [
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } },
    ];
    await synced.push();
    const generate = async (more: object) => {
      const file = join(argoCd.folder(name), 'set.txt');
      const spec = {
        generators: [{ list: { elements: [{ name }] } }],
        template: { metadata: { name }, spec: application.spec },
        ...more,
      };
      await writeFile(
        file,
        manifest([{ ...application, kind: 'ApplicationSet', spec }]),
      );
      await argoCd.cli('appset', 'create', '--upsert', file);
    };
    await generate({});
    await untilApplication(synced, it => it.status.operationState?.finishedAt);
    home = (await argoCd.get(name)).metadata.namespace;
    await reverts();
    await generate({
      ignoreApplicationDifferences: [{ jsonPointers: ['/spec/syncPolicy'] }],
    });
    await holds();
    await argoCd.cli('appset', 'delete', name, '--yes');
    await eventually(
      120_000,
      async () =>
        assert.doesNotMatch(
          await argoCd.cli('app', 'list', '-o=name'),
          new RegExp(name),
        ),
      3_000,
    );
  });
  await app.step('a parent Application is paused first', async () => {
    const parent = `${name}-parent`;
    await argoCd.push(parent, manifest([application]));
    await argoCd.declare(argoCd.application(parent, home));
    await untilApplication(synced, it => it.status.operationState?.finishedAt);
    await reverts();
    assert(await synced.pauseByManual(parent));
    await holds();
  });
}
