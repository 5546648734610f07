import { DeleteAppResult } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { Stories } from '../change/appsChanged';
import { ChangedApp } from '../change/ChangedApp';
import { ArgoApp, commandsQuoted } from './ArgoApp';
import { ArgoCd } from './ArgoCd';
import { consulBesideStranger, movedIntoGit, STRANGER } from './argoCreated';
import { grownDespiteRetries, pausedUnderParents } from './argoPaused';
import { setPruned } from './argoPruned';
import { deployConsul, moveOntoClaims } from './consul';
import { deployNginx, manualCommands } from './nginx';

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';

/** Deletes the app but keeps its state, deletes its Application, and brings both back. */
function deleteAndReturn(synced: ArgoApp): Promise<void> {
  const { app } = synced;
  const remove = () =>
    app.post<DeleteAppResult>('deletion', {
      deleteClaims: false,
      deleteSecrets: false,
    });
  return app.step('kept PVCs and Secrets outlive a deletion', async () => {
    // This option alone does not hold when the Application is deleted.
    await app.kubectl(
      'annotate',
      'pvc',
      '--all',
      `${SYNC_OPTIONS}=Prune=false`,
    );
    if (await synced.tracksByLabel()) {
      await app.changesNothing(async () =>
        synced.script(commandsQuoted((await remove()).failure?.next)[0]),
      );
    }
    const { outcome, failure, followUp = [] } = await remove();
    assert.equal(outcome, 'done', failure?.message);
    assert.match(followUp.join(), /^In Argo CD.*remove the app/);
    await synced.remove();
    await synced.rollOut();
  });
}

/** A rendered nginx with two sources is restarted, scaled and deleted. */
async function nginxMaintained(synced: ArgoApp): Promise<void> {
  const { app, application } = synced;
  const { source, ...spec } = application.spec;
  const values = { ...source, path: undefined, ref: 'values' };
  application.spec = { ...spec, sources: [source, values] };
  await app.step('nginx is synced, with a restart in Git', async () => {
    await deployNginx(synced, { type: 'claim', size: '100Mi' });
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
  await deleteAndReturn(synced);
}

/** A rendered Consul without volumes is rebuilt, and moved onto PVCs. */
async function consulRecovered(synced: ArgoApp): Promise<void> {
  const { app, name } = synced;
  synced.application.spec.syncPolicy.syncOptions = ['ServerSideApply=true'];
  await deployConsul(synced, { preset: 'course', readinessProbe: true });
  await app.step('a rebuild', async () => {
    await app.kubectl('delete', 'pod', `${name}-1`, `${name}-2`, '--force');
    return synced.operate({ repair: 'quorum' }, { needsPause: true });
  });
  await moveOntoClaims(synced);
}

/** A Consul's Secrets outlive every sync, and a user's own sync options do not block a renewal. */
async function secretsProtected(synced: ArgoApp): Promise<void> {
  const { app, name } = synced;
  await deployConsul(synced, { servers: 1, tls: true });
  await deleteAndReturn(synced);
  await app.step('the manual protects existing Secrets', async () => {
    const before = await app.kubectl('get', 'secrets', '-o=name');
    assert(await synced.pauseByManual());
    await app.kubectl('annotate', 'secrets', '--all', `${SYNC_OPTIONS}-`);
    const [, protect] = await manualCommands(
      synced,
      'Protect PVCs and Secrets from pruning',
    );
    await synced.script(protect);
    await synced.syncsQuietly();
    assert.equal(await app.kubectl('get', 'secrets', '-o=name'), before);
    await app.kubectl(
      'annotate',
      `secret/${name}-tls`,
      '--overwrite',
      `${SYNC_OPTIONS}=Prune=false`,
    );
  });
  await synced.step({ repair: 'renew-certificate' });
}

/** Long stories come first. */
const STORIES = {
  'argo-consul': consulRecovered,
  'argo-nginx': nginxMaintained,
  'snapshots-argo': grownDespiteRetries,
  'argo-created': movedIntoGit,
  'argo-secrets': secretsProtected,
  'argo-pruned': setPruned,
  'argo-beside': consulBesideStranger,
  'argo-parents': pausedUnderParents,
};

/** The Argo CD that manages the namespaces of these stories, and no other. */
export function argoCdFor(prefix: string): ArgoCd {
  return new ArgoCd(
    [...Object.keys(STORIES), STRANGER].map(it => `${prefix}-${it}`),
  );
}

/** Each app is named after its story, because tracking by label confuses apps of one name. */
export function argoStories(argoCd: ArgoCd): Stories {
  return Object.fromEntries(
    Object.entries(STORIES).map(([name, story]) => [
      name,
      async ({ run }: ChangedApp) => {
        if (
          !(await run.report.check(`${name}: Argo CD runs`, () =>
            argoCd.start(),
          ))
        )
          return;
        await story(new ArgoApp(new ChangedApp(run, name, name), argoCd));
        // Its syncs would keep failing in the deleted namespace.
        await argoCd
          .cli('app', 'delete', name, '--cascade=false', '--yes')
          .catch(() => {});
      },
    ]),
  );
}
