import { LABEL_HELD } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { createApp, post, untilHealthy } from '../create/directCreation';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

/** Follows the advice to correct `bootstrap-expect`, and to replace the empty pods. */
async function expectServers(
  app: ChangedApp,
  servers: number,
  empty: string[],
): Promise<void> {
  const args: string[] = JSON.parse(
    await app.field('.spec.template.spec.containers[0].args'),
  );
  const value = args.map(it =>
    it.replace(/(?<=-bootstrap-expect=)\d+/, String(servers)),
  );
  const path = '/spec/template/spec/containers/0/args';
  await app.kubectl(
    'patch',
    'statefulset/app',
    '--type=json',
    '-p',
    JSON.stringify([{ op: 'replace', path, value }]),
  );
  await app.kubectl(
    'delete',
    'pod',
    ...empty,
    '--wait=false',
    '--ignore-not-found',
  );
}

/** A scaled Consul without volumes loses its quorum, and its owner follows the refusal. */
export async function scaledAndLost(app: ChangedApp): Promise<void> {
  const empty = ['app-1', 'app-2', 'app-3'];
  await app.step(
    "following the refusal keeps the survivor's data",
    async () => {
      await app.create(app.consul({ preset: 'course' }));
      await app.sh(0, 'consul kv put before kept');
      await app.operate({ repair: 'scale', replicas: 4 });
      await app.kubectl('delete', 'pod', ...empty, '--force');
      const { command, sentence } = await eventually(
        180_000,
        async () => {
          const { guards } = await app.plan({ repair: 'quorum' });
          assert.equal(guards[0].outcome, 'pass');
          return (
            guards.find(it => it.sentence.includes('bootstrap-expect is 3')) ??
            assert.fail(JSON.stringify(guards))
          );
        },
        3_000,
      );
      await app.run.kubectl.script(command!);
      await expectServers(app, 4, empty);
      await app.operate({ repair: 'quorum' });
      assert.equal(await app.sh(3, 'consul kv get before'), 'kept');
      return sentence;
    },
  );
}

/** A Consul that was scaled down loses all servers, and its owner follows the status. */
export async function shrunkAndLost(app: ChangedApp): Promise<void> {
  const pods = ['app-0', 'app-1', 'app-2'];
  const status = async () => (await app.run.api.app(app.ref)).verdict;
  await app.step('following the status forms a new cluster', async () => {
    await app.create(app.consul({ servers: 5 }));
    await app.operate({ repair: 'scale', replicas: 3 });
    await app.kubectl(
      'delete',
      'pvc',
      ...pods.map(it => `data-${it}`),
      '--wait=false',
    );
    await app.kubectl('delete', 'pod', ...pods, '--force');
    await eventually(
      180_000,
      async () =>
        assert.match(
          JSON.stringify(await status()),
          /while bootstrap-expect is 5/,
        ),
      3_000,
    );
    await expectServers(app, 3, pods);
    await eventually(
      240_000,
      async () => assert.equal((await status()).reason, 'RecreatedEmpty'),
      3_000,
    );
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
