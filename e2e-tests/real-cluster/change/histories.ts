import { LABEL_HELD } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { createApp, post, untilHealthy } from '../create/directCreation';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

/** A company edits the StatefulSet with the plugin's field manager, and with kubectl's. */
export async function editedAndUpdated(app: ChangedApp): Promise<void> {
  const request = app.consul({
    servers: 1,
    preset: 'course',
    persistence: { type: 'claim' },
  });
  const hasEdits = async () =>
    assert.match(
      await app.field('.spec.template'),
      /cost-center.*-log-level=warn.*-disable-host-node-id.*nodeSelector.*dedicated/,
    );
  await app.step('an update keeps the edits and the pod', async () => {
    await app.create(request);
    const set = JSON.parse(
      await app.kubectl('get', 'statefulset/app', '-o=json'),
    );
    const { metadata, spec } = set.spec.template;
    delete set.metadata.resourceVersion;
    delete set.spec.updateStrategy;
    metadata.labels['cost-center'] = '42';
    spec.nodeSelector = { 'kubernetes.io/os': 'linux' };
    spec.tolerations = [{ key: 'dedicated', operator: 'Exists' }];
    spec.containers[0].args.push('-log-level=warn');
    await app.run.kubectl.run(
      ['apply', '--server-side', '--field-manager=stateful-apps', '-f', '-'],
      { input: JSON.stringify(set) },
    );
    await app.kubectl(
      'patch',
      'statefulset/app',
      '--type=json',
      '-p',
      JSON.stringify([
        {
          op: 'add',
          path: '/spec/template/spec/containers/0/args/-',
          value: '-disable-host-node-id',
        },
      ]),
    );
    await eventually(240_000, () =>
      app.kubectl('rollout', 'status', 'statefulset/app', '--timeout=20s'),
    );
    await untilHealthy(app.run, app.ref);
    const template = await app.field('.spec.template');
    await app.keepsPods(() =>
      app.operate({ repair: 'update', settings: { backupSchedule: '6h' } }),
    );
    assert.equal(await app.field('.spec.template'), template);
  });
  await app.step('an update changes a field that kubectl has set', async () => {
    await app.kubectl(
      'set',
      'resources',
      'statefulset/app',
      '--requests=memory=20Mi',
    );
    await eventually(240_000, () =>
      app.kubectl('rollout', 'status', 'statefulset/app', '--timeout=20s'),
    );
    await untilHealthy(app.run, app.ref);
    await app.operate({
      repair: 'update',
      settings: { resources: { requests: { memory: '24Mi' } } },
    });
    assert.deepEqual(
      await app.pods('.spec.containers[0].resources.requests.memory'),
      ['24Mi'],
    );
    await hasEdits();
  });
}

/** A rerun and a deletion arrive while a rebuild blocks the clients. */
export async function rebuiltAlone(app: ChangedApp): Promise<void> {
  const request = app.consul({ preset: 'course' });
  await app.step('a rerun and a deletion are refused', async () => {
    await app.create(request);
    await app.sh(0, 'consul kv put before kept');
    await app.kubectl('delete', 'pod/app-1', 'pod/app-2', '--force');
    const { id } = await eventually(
      240_000,
      () => app.approve({ repair: 'quorum' }),
      5_000,
    );
    await eventually(120_000, async () =>
      assert(
        (await app.kubectl('get', 'services', '-o=wide')).includes(LABEL_HELD),
      ),
    );
    await Promise.all(
      [
        createApp(app.run, request),
        app.post('deletion', { deleteClaims: false, deleteSecrets: false }),
      ].map(it => assert.rejects(it, /operation quorum is running/)),
    );
    assert.equal((await app.ended(id)).state, 'done');
    assert.equal(await app.sh(2, 'consul kv get before'), 'kept');
    await eventually(20_000, async () =>
      assert(
        (
          await app.kubectl(
            'get',
            'lease/app-repair',
            '-o=jsonpath={.metadata.annotations}',
          )
        ).includes(id),
      ),
    );
    await app.keepsPods(() => app.create(request));
  });
}

/** Each operation on an nginx takes account of the one before. */
export async function changedTwice(app: ChangedApp): Promise<void> {
  const request = app.nginx({
    replicas: 1,
    image: 'nginx:stable',
    volume: { type: 'claim' },
  });
  const images = () => app.pods('.spec.containers[0].image');
  const update = (settings: Record<string, unknown>) =>
    eventually(
      60_000,
      () => app.approve({ repair: 'update', settings }),
      3_000,
    );
  const untilApplied = () =>
    eventually(
      120_000,
      async () =>
        assert.match(await app.field('.spec.template'), /nginx:alpine/),
      200,
    );
  const finish = async () =>
    app.operate(
      await eventually(60_000, async () => {
        const { reason, next } = (await app.run.api.app(app.ref)).verdict;
        assert.equal(reason, 'OperationUnfinished');
        return next!.requests![0];
      }),
    );
  await app.step('finishing a cancelled update also scales', async () => {
    await app.create(request);
    const { id } = await update({ replicas: 2, image: 'nginx:alpine' });
    await untilApplied();
    await app.post(`repairs/${id}/cancel`, {});
    assert.equal((await app.ended(id)).state, 'stopped');
    await finish();
    assert.deepEqual(await images(), ['nginx:alpine', 'nginx:alpine']);
  });
  await app.step('a rerun checks admission after a scale', async () => {
    const report = await post(app.run, 'create/preflight', request);
    assert.doesNotMatch(JSON.stringify(report), /conflict/);
  });
  await app.step('a rollback skips a restart', async () => {
    await app.operate({ repair: 'restart' });
    await app.operate({ repair: 'roll-back' });
    assert.deepEqual(await images(), ['nginx:stable', 'nginx:stable']);
  });
  await app.step('an update stops once it is reverted', async () => {
    const { id } = await update({ image: 'nginx:alpine' });
    await untilApplied();
    await app.kubectl(
      'set',
      'image',
      'statefulset/app',
      'nginx=nginx:stable',
      'html=nginx:stable',
    );
    const { state, why } = await app.ended(id);
    assert.equal(state, 'stopped', why);
    await finish();
    await untilHealthy(app.run, app.ref);
    return why;
  });
  await app.step('a rescue states no loss', async () => {
    await app.kubectl('delete', 'pvc/html-app-0', '--wait=false');
    await eventually(30_000, async () => {
      const { refusedBy, loss } = await app.plan({
        repair: 'rescue-claim',
        claim: 'html-app-0',
      });
      assert.equal(refusedBy ?? loss?.sentence, undefined);
    });
  });
}
