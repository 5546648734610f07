import assert from 'node:assert/strict';
import { ChangedApp } from './ChangedApp';

const INDEX = '/usr/share/nginx/html/index.html';
const LIMIT = '.spec.containers[0].resources.limits.memory';

type Change = 'scale' | 'update' | 'renew' | 'expand' | 'roll-back' | 'rerun';

/** Takes one app through these changes, and checks its data and settings after each. */
export async function changedInTurn(
  app: ChangedApp,
  kind: 'consul' | 'nginx',
  order: Change[],
): Promise<void> {
  const isConsul = kind === 'consul';
  const volume = {
    type: 'claim',
    storageClass: app.run.storage.storageClass,
    size: '200Mi',
  };
  const image = isConsul ? 'hashicorp/consul:1.14' : 'nginx:alpine';
  let replicas = isConsul ? 3 : 2;
  let memory = '256Mi';
  const request = (more = {}) => {
    const input = {
      resources: { limits: { memory } },
      entityRef: `component:default/${app.ref.namespace}`,
      entity: { owner: 'group:default/guests' },
      ...more,
    };
    return isConsul
      ? app.consul({
          ...input,
          servers: replicas,
          minQuorum: 2,
          persistence: volume,
          tls: true,
          backupSchedule: '6h',
        })
      : app.nginx({
          ...input,
          replicas,
          volume,
          html: { source: 'inline', pages: { 0: '<h1>Привет</h1>' } },
        });
  };
  const changes: Record<Change, () => Promise<unknown>> = {
    scale: async () => {
      replicas += 2;
      await app.operate({ repair: 'scale', replicas });
    },
    update: async () => {
      memory = '300Mi';
      await app.operate({
        repair: 'update',
        settings: { resources: { limits: { memory } } },
      });
    },
    renew: () =>
      app.keepsPods(() => app.operate({ repair: 'renew-certificate' })),
    expand: () => app.operate({ repair: 'expand-volumes', size: '300Mi' }),
    'roll-back': async () => {
      memory = '256Mi';
      await app.operate({ repair: 'roll-back' });
    },
    rerun: () => app.keepsPods(() => app.create(request())),
  };
  let annotations: string;
  await app.step('create', async () => {
    await app.create(request({ image }));
    await app.sh(
      0,
      isConsul ? 'consul kv put data kept' : `echo kept > ${INDEX}`,
    );
    annotations = await app.field('.metadata.annotations');
  });
  for (const name of order.filter(it => isConsul || it !== 'renew')) {
    await app.step(name, async () => {
      await changes[name]();
      assert.equal(
        await app.sh(0, isConsul ? 'consul kv get data' : `cat ${INDEX}`),
        'kept',
      );
      assert.deepEqual(await app.pods(LIMIT), Array(replicas).fill(memory));
      assert.deepEqual(
        await app.pods('.spec.containers[0].image'),
        Array(replicas).fill(image),
      );
      assert.equal(await app.field('.metadata.annotations'), annotations);
    });
  }
  await app.step('a rerun keeps what it omits', async () => {
    const omitted = { resources: undefined, antiAffinity: undefined };
    await app.keepsPods(() =>
      app.create(
        isConsul
          ? app.consul({ ...omitted, tls: undefined, acls: undefined })
          : app.nginx({ resources: undefined }),
      ),
    );
    assert.equal((await app.pods()).length, replicas);
    assert.equal(await app.field('.metadata.annotations'), annotations);
    if (!isConsul)
      assert.match(
        await app.findings(
          app.nginx({ html: { source: 'generated' } }),
          'refusal',
        ),
        /pages of app-0 are overwritten/,
      );
    assert.match(
      await app.findings(request({ ifExists: 'refuse' }), 'refusal'),
      /exists already/,
    );
  });
  if (isConsul) return;
  await app.step(
    'a setting that a rollback restored can be removed',
    async () => {
      await app.rules({ limits: 'off' });
      await app.operate({
        repair: 'update',
        settings: { resources: null, replicas: 2 },
      });
      assert.deepEqual(await app.pods('.spec.containers[0].resources'), [
        '{}',
        '{}',
      ]);
    },
  );
}

export async function resized(app: ChangedApp): Promise<void> {
  await app.step('create one server', async () => {
    await app.create(app.consul({ servers: 1 }));
  });
  for (const servers of [3, 5, 3]) {
    await app.step(`update to ${servers} servers`, () =>
      app.underWrites(async () => {
        await app.operate({ repair: 'update', settings: { servers } });
        assert.equal(
          (await app.sh(0, 'consul operator raft list-peers')).match(/ true /g)
            ?.length,
          servers,
        );
      }),
    );
  }
}
