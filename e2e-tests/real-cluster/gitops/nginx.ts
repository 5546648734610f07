import assert from 'node:assert/strict';
import { manifest } from '../cluster/manifest';
import { documentedCommands } from '../documented';
import { eventually } from '../settle';
import { SyncedApp } from './SyncedApp';

export const FILE = '/usr/share/nginx/html/kept';

export async function deployNginx(
  synced: SyncedApp,
  volume?: object,
  replicas = 2,
): Promise<void> {
  const { app } = synced;
  await synced.render(app.nginx({ replicas, volume }));
  await app.sh(0, `echo kept >${FILE}`);
  synced.checkData = async () =>
    assert.equal(await app.sh(0, `cat ${FILE}`), 'kept');
}

/** The code blocks below a heading of the manual. An Application is named like its app. */
export async function manualCommands(
  { app }: SyncedApp,
  heading: string,
): Promise<string[]> {
  return (await documentedCommands(app.run.checkout, 'helm-gitops.md', heading))
    .replaceAll('<namespace>', app.ref.namespace)
    .replaceAll(/<name>|<application>/g, app.ref.name)
    .trim()
    .split(/\n\s*\n/);
}

/** Follows the manual's "Grow a disk" until the StatefulSet is deleted. */
export async function orphanForSize(
  synced: SyncedApp,
  size: string,
): Promise<void> {
  await synced.app.rules({ owners: 'off' });
  const [show, remove] = await manualCommands(synced, 'Grow a disk');
  const { template, volumeClaimTemplates } = synced.set.spec;
  const annotations = await synced.script(show);
  if (annotations) template.metadata.annotations = JSON.parse(annotations);
  volumeClaimTemplates[0].spec.resources.requests.storage = size;
  await synced.script(remove);
}

/** The operations that change a rendered nginx's pods or settings. */
export async function nginxChanged(synced: SyncedApp): Promise<void> {
  const { app } = synced;
  await app.step('nginx is synced', () => deployNginx(synced));
  await synced.step({ repair: 'restart-pod', ordinal: 0 });
  await app.step('a change of its fields names the source', async () => {
    for (const settings of [
      { image: 'nginx:alpine' },
      { html: { source: 'inline', pages: { 0: 'new' } } },
      { resources: { requests: null } },
    ])
      await app.refused(
        { repair: 'update', settings },
        'Applies',
        'Make this change in Flux’s source flux-system/apps',
      );
  });
  await synced.updateAndRemove();
  for (const repair of ['free-rollout', 'roll-back'] as const) {
    await app.step(`${repair} after a wrong image`, async () => {
      const [container] = synced.pod.containers;
      const { image } = container;
      container.image = 'nginx:mistyped';
      await synced.sync();
      await eventually(
        120_000,
        async () =>
          assert.match(await app.kubectl('get', 'pod/app-1'), /ImagePull/),
        2_000,
      );
      container.image = image;
      if (repair === 'roll-back')
        return synced.operate(
          { repair },
          { needsPause: true, advice: /revert the pod template/ },
        );
      await synced.sync();
      return synced.operate({ repair });
    });
  }
  await app.step("the manual releases an earlier update's fields", async () => {
    const applied = structuredClone(synced.set);
    delete applied.spec.volumeClaimTemplates;
    applied.spec.revisionHistoryLimit = 7;
    await app.run.kubectl.run(
      ['apply', '--server-side', '--field-manager=stateful-apps', '-f-'],
      { input: manifest([applied]) },
    );
    const [release] = await manualCommands(
      synced,
      'Release fields to the source',
    );
    await synced.script(release);
    await synced.syncsQuietly();
    assert.equal(await app.field('.spec.revisionHistoryLimit'), '7');
  });
}

/** The operations on a rendered nginx's volumes, and the manual's procedure for growing them. */
export async function nginxVolumesChanged(synced: SyncedApp): Promise<void> {
  const { app } = synced;
  const { storageClass } = app.run.storage;
  await app.step('nginx is synced', () =>
    deployNginx(synced, { type: 'claim', storageClass, size: '100Mi' }),
  );
  await synced.step({ repair: 'restart' });
  await synced.step({ repair: 'snapshot-volumes', name: 'first' });
  await app.step('a file is deleted', () => app.sh(0, `rm ${FILE}`));
  await synced.step(
    { repair: 'restore-volumes', snapshot: 'first' },
    { acceptsRisks: ['DisruptionBudgetExceeded'] },
  );
  await synced.step({ repair: 'delete-snapshot', snapshot: 'first' });
  await synced.step({ repair: 'expand-volumes', size: '200Mi' });
  await app.step('the manual grows the PVC template', async () => {
    const before = await synced.identity();
    await orphanForSize(synced, '200Mi');
    await synced.rollOut();
    assert.deepEqual(await synced.identity(), before);
  });
  await synced.scale(3);
  await synced.scale(2);
  await app.step('a new PVC has the new size', async () =>
    assert.match(await app.kubectl('get', 'pvc/html-app-2'), /200Mi/),
  );
  await synced.step({ repair: 'delete-claim', claim: 'html-app-2' });
  await app.step('a PVC is deleted by mistake', () =>
    app.kubectl('delete', 'pvc/html-app-0', '--wait=false'),
  );
  await synced.step({ repair: 'rescue-claim', claim: 'html-app-0' });
}
