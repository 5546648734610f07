import {
  AdviceView,
  DeleteAppResult,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { ChangedApp } from '../change/ChangedApp';
import { eventually } from '../settle';
import { ArgoApp, ArgoOptions } from './ArgoApp';
import { deployConsul, moveOntoClaims } from './consul';
import { deployNginx, FILE, manualCommands, orphanForSize } from './nginx';

const commandIn = (text = '') => /`(.+?)`/.exec(text)?.[1] ?? assert.fail(text);

/** Deletes the app but keeps its state, removes it from Git, and brings it back. */
function deleteAndReturn(synced: ArgoApp): Promise<void> {
  const { app, source } = synced;
  const remove = () =>
    app.post<DeleteAppResult>('deletion', {
      deleteClaims: false,
      deleteSecrets: false,
    });
  return app.step('kept PVCs and Secrets outlive a deletion', async () => {
    if (synced.options.tracking === 'label') {
      await app.changesNothing(async () =>
        synced.script(commandIn((await remove()).failure?.next)),
      );
    }
    const { outcome, failure, followUp = [] } = await remove();
    assert.equal(outcome, 'done', failure?.message);
    assert.match(followUp.join(), /^In Argo CD.*remove the app/);
    await eventually(
      120_000,
      async () => assert.deepEqual(await app.pods(), ['']),
      2_000,
    );
    synced.source = [];
    assert.deepEqual(await synced.extraneous(), []);
    await synced.sync();
    synced.source = source;
    await synced.rollOut();
  });
}

async function alignTemplate(synced: ArgoApp, size: string): Promise<string> {
  const { app } = synced;
  const before = await synced.identity();
  const { items } = (await app.run.api.get(
    `${appPath(app.ref)}/advice`,
  )) as AdviceView;
  const { remedy } = items.find(it => it.reason === 'VolumeSizeDrift')!;
  await synced.script(commandIn(remedy));
  await orphanForSize(synced, size);
  // The annotation protects only the PVCs, which is why this sync must not prune.
  const exposed = (await synced.extraneous()).join();
  assert.doesNotMatch(exposed, /PersistentVolumeClaim/);
  assert.equal(exposed.includes('Pod/'), synced.options.tracking === 'label');
  await synced.apply();
  await synced.settle();
  await synced.syncsQuietly();
  assert.deepEqual(await synced.identity(), before);
  return remedy;
}

/** A rendered nginx is restarted, scaled, expanded, restored and deleted. */
async function nginxMaintained(synced: ArgoApp): Promise<void> {
  const { app } = synced;
  const { storageClass } = app.run.storage;
  await app.step('nginx is synced, with a restart in Git', async () => {
    await deployNginx(synced, { type: 'claim', storageClass, size: '100Mi' });
    const { metadata } = synced.set.spec.template;
    metadata.annotations = {
      ...metadata.annotations,
      'kubectl.kubernetes.io/restartedAt': '2026-01-01T00:00:00Z',
    };
    await synced.rollOut();
  });
  await app.step('restart', async () => {
    const before = await app.pods();
    await synced.operate({ repair: 'restart' });
    assert(!(await app.pods()).some(uid => before.includes(uid)));
  });
  await app.step('a change of its page names the source', () =>
    app.refused(
      {
        repair: 'update',
        settings: { html: { source: 'inline', pages: { 0: 'new' } } },
      },
      'Applies',
      'Make this change in Argo CD',
    ),
  );
  await app.step('a sync ends a confirmed pause', async () => {
    const request = { repair: 'scale', replicas: 1 } as const;
    await synced.pauseFor(request);
    // The times in managedFields have whole seconds.
    await app.sh(0, 'sleep 1');
    synced.set.spec.revisionHistoryLimit = 7;
    await synced.sync();
    return app.refused(
      request,
      'NobodyElseActs',
      'since the last confirmation',
    );
  });
  await synced.scale(1);
  await synced.step({ repair: 'expand-volumes', size: '200Mi' });
  await app.step('the advice aligns the PVC template', () =>
    alignTemplate(synced, '200Mi'),
  );
  await synced.step({ repair: 'snapshot-volumes', name: 'first' });
  await app.step('a file is deleted', () => app.sh(0, `rm ${FILE}`));
  await synced.step({ repair: 'restore-volumes', snapshot: 'first' });
  await deleteAndReturn(synced);
}

/** A rendered Consul without volumes is rebuilt, and moved onto PVCs. */
async function consulRecovered(synced: ArgoApp): Promise<void> {
  const { app } = synced;
  await deployConsul(synced, { preset: 'course', readinessProbe: true });
  await app.step('a rebuild', async () => {
    await app.kubectl('delete', 'pod/app-1', 'pod/app-2', '--force');
    return synced.operate({ repair: 'quorum' }, { needsPause: true });
  });
  await moveOntoClaims(synced);
}

/** A Consul's Secrets outlive every sync, and a user's own sync options do not block a renewal. */
async function secretsProtected(synced: ArgoApp): Promise<void> {
  const { app } = synced;
  const key = 'argocd.argoproj.io/sync-options';
  await deployConsul(synced, { servers: 1, tls: true });
  await deleteAndReturn(synced);
  await app.step('the manual protects existing Secrets', async () => {
    await app.kubectl('annotate', 'secrets', '--all', `${key}-`);
    assert.match((await synced.extraneous()).join(), /Secret\/app-ca/);
    await synced.script(
      await manualCommands(synced, 'Protect PVCs and Secrets from pruning'),
    );
    await synced.syncsQuietly();
    await app.kubectl(
      'annotate',
      'secret/app-tls',
      '--overwrite',
      `${key}=Prune=false`,
    );
  });
  await synced.step({ repair: 'renew-certificate' });
}

const under =
  (story: (synced: ArgoApp) => Promise<void>, options: ArgoOptions) =>
  (app: ChangedApp) =>
    story(new ArgoApp(app, options));

/** Each tracking method meets both client-side and server-side apply. */
export const ARGO_STORIES = {
  'argo-label': under(consulRecovered, {
    tracking: 'label',
    isServerSide: true,
  }),
  'snapshots-argo-label': under(nginxMaintained, { tracking: 'label' }),
  'argo-id': under(consulRecovered, { tracking: 'annotation' }),
  'snapshots-argo-id': under(nginxMaintained, {
    tracking: 'annotation',
    isServerSide: true,
  }),
  'argo-secrets': under(secretsProtected, { tracking: 'label' }),
};
