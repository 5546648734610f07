import {
  buildApp,
  DeleteAppResult,
  renderYaml,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { eventually } from '../settle';
import { ArgoApp } from './ArgoApp';
import { FILE, manualCommands } from './nginx';

const KINDS =
  'statefulset,service,configmap,pdb,serviceaccount,role,rolebinding,secret,pvc';

/** The namespace of another team's Application. */
export const STRANGER = 'argo-stranger';

/** The commands that add and remove the protection of an app that an older release created. */
async function changelogCommands({ app }: ArgoApp): Promise<string[]> {
  const text = await readFile(join(app.run.checkout, 'CHANGELOG.md'), 'utf8');
  return text
    .match(/kubectl -n <namespace> annotate statefulset,[^`]+/g)!
    .map(it =>
      it
        .replace('<namespace>', app.ref.namespace)
        .replace('<name>', app.ref.name),
    );
}

/** A field of each object that has the app's instance label. */
async function objects({ app, name }: ArgoApp, path = '.metadata.uid') {
  const lines = await app.kubectl(
    'get',
    KINDS,
    `-l=app.kubernetes.io/instance=${name}`,
    `-o=jsonpath={range .items[*]}{.kind} {${path}}{.metadata.deletionTimestamp}{"\\n"}{end}`,
  );
  return lines.trim().split('\n');
}

async function protectedKinds(synced: ArgoApp): Promise<string[]> {
  // The last applied configuration has the annotations of PVC templates too.
  const path = '.metadata.annotations.argocd\\.argoproj\\.io/sync-options';
  return (await objects(synced, path))
    .filter(it => it.includes('Prune=false'))
    .map(it => it.split(' ')[0]);
}

/** Syncs an Application that has the app's name, but deploys to another namespace. */
async function survivesStranger(synced: ArgoApp): Promise<ArgoApp> {
  const { app, argoCd, name } = synced;
  const namespace = `${app.run.prefix}-${STRANGER}`;
  await app.run.kubectl.try(['create', 'namespace', namespace]);
  const before = await objects(synced);
  // Without this object's loss, the story would not show that pruning came by.
  await app.kubectl('create', 'configmap', 'exposed');
  await app.kubectl(
    'label',
    'configmap/exposed',
    `app.kubernetes.io/instance=${name}`,
  );
  const stranger = new ArgoApp(app, argoCd);
  stranger.application = argoCd.application(name, namespace);
  stranger.source = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace } },
  ];
  await stranger.sync();
  if (!(await stranger.tracksByLabel()))
    await app.kubectl('delete', 'configmap/exposed');
  await eventually(
    60_000,
    async () => assert.deepEqual(await objects(synced), before),
    2_000,
  );
  return stranger;
}

/** A created Consul is repaired and deleted without a pause, while a stranger prunes. */
export async function consulBesideStranger(synced: ArgoApp): Promise<void> {
  const { app, name } = synced;
  await app.step('a created Consul survives the pruning', async () => {
    await app.create(app.consul({ preset: 'course', readinessProbe: true }));
    await app.sh(0, 'consul kv put before kept');
    await survivesStranger(synced);
  });
  await app.step('it is repaired without a pause', async () => {
    await app.kubectl('delete', 'pod', `${name}-1`, `${name}-2`, '--force');
    await app.operate({ repair: 'quorum' });
    assert.equal(await app.sh(0, 'consul kv get before'), 'kept');
  });
}

/** A created nginx outlives a stranger's Application, and moves into its own. */
export async function movedIntoGit(synced: ArgoApp): Promise<void> {
  const { app, argoCd, name } = synced;
  const settings = { replicas: 1, volume: { type: 'claim', size: '100Mi' } };
  const create = () =>
    app.create(
      app.nginx({
        ...settings,
        entityRef: `component:default/${name}`,
        entity: { owner: 'group:default/guests' },
      }),
    );
  let stranger: ArgoApp;
  await app.step('a created nginx survives the pruning', async () => {
    await create();
    stranger = await survivesStranger(synced);
  });
  await app.step('it is scaled and deleted without a pause', async () => {
    await app.operate({ repair: 'scale', replicas: 2 });
    const { outcome, failure } = await app.post<DeleteAppResult>('deletion', {
      deleteClaims: true,
      deleteSecrets: true,
    });
    assert.equal(outcome, 'done', failure?.message);
    await eventually(
      120_000,
      async () => assert.deepEqual(await objects(synced), ['']),
      2_000,
    );
    await create();
    await app.sh(0, `echo kept >${FILE}`);
    synced.checkData = async () =>
      assert.equal(await app.sh(0, `cat ${FILE}`), 'kept');
  });
  await app.step(
    "it survives the deletion of the stranger's Application",
    async () => {
      const before = await objects(synced);
      await stranger.remove();
      assert.deepEqual(await objects(synced), before);
    },
  );
  await app.step('the changelog removes and adds the protection', () =>
    app.keepsPods(async () => {
      const [add, remove] = await changelogCommands(synced);
      const before = await protectedKinds(synced);
      await synced.script(remove);
      assert.deepEqual(await protectedKinds(synced), ['PersistentVolumeClaim']);
      await synced.script(add);
      assert.deepEqual(await protectedKinds(synced), before);
      await (await survivesStranger(synced)).remove();
    }),
  );
  await app.step('the manual moves it into Git', async () => {
    const before = await objects(synced);
    const [templates, diff, sync, unprotect] = await manualCommands(
      synced,
      'Move a created app into Git',
    );
    const inGit = (command: string) =>
      synced.script(`cd '${argoCd.folder(name)}'\n${command}`);
    for (const command of await manualCommands(
      synced,
      'Protect PVCs and Secrets from pruning',
    ))
      await synced.script(command);
    const [file] = renderYaml(buildApp(app.nginx(settings)));
    synced.source = parseAllDocuments(file.content).map(it => it.toJS());
    synced.set.spec.volumeClaimTemplates = JSON.parse(
      await synced.script(templates),
    );
    await synced.push();
    // kubectl exits with 1 if it finds a difference.
    await inGit(`${diff} || [ $? = 1 ]`);
    const { syncPolicy, ...spec } = synced.application.spec;
    await argoCd.declare({ ...synced.application, spec });
    await synced.script(sync);
    await inGit(unprotect);
    await synced.syncsQuietly();
    assert.deepEqual(await objects(synced), before);
    assert.deepEqual(await protectedKinds(synced), ['PersistentVolumeClaim']);
    return app.refused(
      { repair: 'scale', replicas: 2 },
      'NobodyElseActs',
      'Argo CD',
    );
  });
}
