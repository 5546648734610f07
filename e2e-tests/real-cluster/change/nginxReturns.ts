import { DeleteAppResult } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

const ROOT = '/usr/share/nginx/html';

/** An nginx is changed, made unreadable, stopped and deleted, and returns as it was. */
export async function nginxReturns(app: ChangedApp): Promise<void> {
  const view = () => app.run.api.app(app.ref);
  await app.step('a rollback names the limit that it reverts', async () => {
    const html = { source: 'inline', pages: { 0: 'first', 2: 'third' } };
    await app.create(app.nginx({ replicas: 3, html }));
    const resources = { limits: { memory: '200Mi' } };
    await app.operate({ repair: 'update', settings: { resources } });
    const { changes } = await app.plan({ repair: 'roll-back' });
    assert.match(JSON.stringify(changes), /- +memory: 200Mi/);
  });
  await app.step('an unreadable page names file permissions', async () => {
    await app.sh(0, `chmod 000 ${ROOT}/index.html`);
    await eventually(120_000, async () =>
      assert.match((await view()).verdict.sentence, /403.*file permissions/),
    );
    await app.sh(0, `chmod 644 ${ROOT}/index.html`);
  });
  await app.step('at 0 replicas, its PVCs are still its data', async () => {
    await app.kubectl('scale', 'statefulset/app', '--replicas=0');
    await eventually(120_000, async () => {
      const { identities, protection } = await view();
      assert.deepEqual([identities, protection?.state], [[], 'unprotected']);
    });
    await app.operate({ repair: 'scale', replicas: 3 });
  });
  await app.step('it returns with its replicas and pages', async () => {
    const template = await app.field('.spec.template');
    const { failure } = await app.post<DeleteAppResult>('deletion', {
      deleteClaims: false,
      deleteSecrets: false,
    });
    assert.equal(failure, undefined);
    await eventually(120_000, async () =>
      assert.deepEqual(await app.pods(), ['']),
    );
    await app.create(app.nginx({ resources: undefined }));
    assert.equal(await app.field('.spec.template'), template);
    assert.equal(await app.sh(2, `cat ${ROOT}/index.html`), 'third');
  });
}
