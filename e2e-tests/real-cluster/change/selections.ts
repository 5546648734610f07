import {
  BackupRun,
  RestoreRequest,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

/** Restores of selected keys, each compared with the keys that Consul then has. */
export async function selectionsRestored(app: ChangedApp): Promise<void> {
  let backup = '';
  const selecting = (more: Partial<RestoreRequest>): RestoreRequest => ({
    repair: 'restore',
    backup,
    ...more,
  });
  const restore = async (more: Partial<RestoreRequest>, result: RegExp) => {
    const { id } = await eventually(60_000, () => app.approve(selecting(more)));
    const { state, why = '' } = await app.ended(id);
    assert.equal(state, 'done', why);
    assert.match(why, result);
    return why;
  };
  const keys = () => app.sh(0, 'consul kv get -recurse shop/');

  await app.step('a taken name is the only finding', async () => {
    await app.create(app.consul({ servers: 1 }));
    const other = app.nginx({ ifExists: 'refuse' });
    const refusals = await app.findings(other, 'refusal');
    assert.match(refusals, /^The app \S+ exists already\.[^\n]*$/);
    assert.equal(await app.findings(other, 'warning'), '');
  });
  await app.step('a selection without keys is refused', async () => {
    await app.sh(0, 'consul kv put shop/url old');
    backup = (await app.post<BackupRun>('backups?wait=true', {})).backupId!;
    await app.sh(0, 'consul kv delete shop/url; consul kv put shop/new new');
    await app.refused(selecting({ keys: ['shop'] }), 'Applies', 'Neither');
    return app.refused(selecting({ prefix: 'Shop/' }), 'Applies', 'No key');
  });
  await app.step('a key that only the cluster has is deleted', async () => {
    const why = await restore(
      { prefix: 'shop/n' },
      /Keys written: 0\. Keys deleted: 1\.$/,
    );
    assert.equal(await keys(), '');
    return why;
  });
  await app.step('a key that only the backup has is written', async () => {
    const why = await restore(
      { prefix: 'shop/' },
      /Keys written: 1\. Keys deleted: 0\.$/,
    );
    assert.equal(await keys(), 'shop/url:old');
    return why;
  });
  await app.step('keys that match are not written again', async () => {
    const detailed = () => app.sh(0, 'consul kv get -detailed shop/url');
    const before = await detailed();
    const why = await restore({ prefix: 'shop/' }, /^No key was changed: /);
    assert.equal(await detailed(), before);
    return why;
  });
}
