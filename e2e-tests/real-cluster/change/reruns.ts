import {
  buildApp,
  CreateAppRequest,
  DeleteAppResult,
} from '@stateful-apps/backstage-plugin-common';
import { setOf } from '@stateful-apps/backstage-plugin-common/internal';
import { readFile } from 'node:fs/promises';
import { manifest } from '../cluster/manifest';
import { requireSitesRepository } from '../cluster/prerequisites';
import assert from 'node:assert/strict';
import { createApp, untilHealthy } from '../create/directCreation';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

const PAGE = 'cat /usr/share/nginx/html/index.html';

/** Starts an app with the pod template of an earlier release, and returns its request. */
export async function startReleased(
  app: ChangedApp,
  kind: 'consul' | 'nginx',
  tls?: true,
): Promise<CreateAppRequest> {
  const file = `${app.run.checkout}/plugins/stateful-apps-common/src/create/__fixtures__/releasedPodTemplates.json`;
  const { input, template } = JSON.parse(await readFile(file, 'utf8')).find(
    (it: { kind: string; input: { tls?: true } }) =>
      it.kind === kind && it.input.tls === tls,
  );
  // The released template must stay unchanged, and has neither labels nor limits.
  await app.rules({ 'pod-label': 'off', 'pvc-label': 'off', limits: 'off' });
  const request =
    kind === 'consul'
      ? app.consul({ antiAffinity: undefined, resources: undefined, ...input })
      : app.nginx({ resources: undefined, ...input });
  // The backend generates the Secrets.
  await createApp(app.run, request);
  await app.kubectl('delete', 'statefulset/app');
  await eventually(
    180_000,
    async () => assert.deepEqual(await app.pods(), ['']),
    3_000,
  );
  const set = setOf(buildApp(request));
  set.spec!.template = template;
  await app.run.kubectl.run(
    ['apply', '--server-side', '--field-manager=stateful-apps', '-f', '-'],
    { input: manifest([set]) },
  );
  await untilHealthy(app.run, app.ref);
  return request;
}

export async function fromEarlierRelease(
  app: ChangedApp,
  kind: 'consul' | 'nginx',
): Promise<void> {
  let request: CreateAppRequest;
  await app.step('an unchanged rerun replaces no pod', async () => {
    request = await startReleased(app, kind);
    await app.keepsPods(() => app.create(request));
    assert.equal(await app.field('.metadata.generation'), '1');
  });
  if (kind === 'consul') return;
  await app.step('scale gives the new replica a page', async () => {
    await app.operate({ repair: 'scale', replicas: 3 });
    assert.match(await app.sh(2, PAGE), /<h1>app-2</);
  });
  await app.step('a rerun undoes a scale only on request', async () => {
    await app.keepsPods(() => app.create(request));
    const smaller = app.nginx({ resources: undefined, replicas: 2 });
    assert.match(
      await app.findings(smaller, 'warning'),
      /replicas from 3 to 2/,
    );
    await app.create(smaller);
  });
  await app.step('a Terminating PVC refuses a new image', async () => {
    await app.kubectl('delete', 'pvc/html-app-0', '--wait=false');
    await eventually(20_000, async () =>
      assert.match(
        await app.findings(app.nginx({ image: 'nginx:alpine' }), 'refusal'),
        /html-app-0, which is Terminating/,
      ),
    );
  });
}

export async function repositoryCorrected(app: ChangedApp): Promise<void> {
  const from = (repository: string) =>
    app.nginx({
      html: { source: 'git', repository },
      overwritePages: true,
    });
  await app.step('a rerun replaces the pod that cannot clone', async () => {
    const repository = requireSitesRepository();
    await createApp(app.run, from(repository.replace(/[^/]+\/?$/, 'mistyped')));
    await eventually(300_000, async () =>
      assert.equal(
        (await app.run.api.app(app.ref)).identities[0].state,
        'needs-person',
      ),
    );
    return (await app.create(from(repository))).notes.join(' ');
  });
}

export async function rotatedAndShrunk(app: ChangedApp): Promise<void> {
  await app.step(
    'new servers join after a rotation of the gossip key',
    async () => {
      await app.create(app.consul());
      const [old] = /\S{43}=/.exec(await app.sh(0, 'consul keyring -list'))!;
      const key = await app.sh(0, 'consul keygen');
      await app.sh(
        0,
        `consul keyring -install ${key} && consul keyring -use ${key}`,
      );
      const { labels, annotations } = JSON.parse(
        await app.kubectl('get', 'secret/app-gossip', '-o=json'),
      ).metadata;
      await app.run.kubectl.apply(
        manifest([
          {
            apiVersion: 'v1',
            kind: 'Secret',
            metadata: { name: 'app-gossip-2', labels, annotations },
            stringData: { 'gossip.json': JSON.stringify({ encrypt: key }) },
          },
        ]),
        app.ref.namespace,
      );
      await app.operate({
        repair: 'update',
        settings: { gossipSecret: 'app-gossip-2' },
      });
      await app.sh(0, `consul keyring -remove ${old}`);
      await app.kubectl('delete', 'secret/app-gossip');
      return app.operate({ repair: 'scale', replicas: 5 });
    },
  );
  await app.step(
    'no remaining server stops until the surplus has left',
    async () => {
      await untilHealthy(app.run, app.ref);
      const watch = () =>
        eventually(
          180_000,
          async () => {
            const { items } = JSON.parse(
              await app.kubectl('get', 'pods', '-l=app=app', '-o=json'),
            );
            assert(items[2].metadata.deletionTimestamp);
            return items.length;
          },
          1_000,
        );
      return app.underWrites(async () => {
        const [pods] = await Promise.all([
          watch(),
          app.create(
            app.consul({ servers: 3, image: 'hashicorp/consul:1.14' }),
          ),
        ]);
        assert.equal(pods, 3);
      });
    },
  );
}

export async function storageAdded(app: ChangedApp): Promise<void> {
  const course = (input = {}) => app.consul({ preset: 'course', ...input });
  await app.step(
    'deletion without PVCs is named as the loss of all data',
    async () => {
      await app.create(course());
      assert.match(
        await app.findings(course({ gossipEncryption: true }), 'refusal'),
        /destroys all its data/,
      );
      const { failure } = await app.post<DeleteAppResult>('deletion', {
        deleteClaims: false,
        deleteSecrets: false,
      });
      assert.match(
        `${failure?.message} ${failure?.next}`,
        /destroys all its data.*deleteData/,
      );
    },
  );
  await app.step('a rerun accepts the StorageClass of the PVCs', async () => {
    // The operation orphans the pods.
    await app.rules({ owners: 'off' });
    await app.operate({ repair: 'add-storage', size: '1Gi' });
    assert.match(
      await app.findings(course({ persistence: { type: 'none' } }), 'refusal'),
      /PVCs of 1.*ReadWriteOnce/,
    );
    const storageClass = await app.kubectl(
      'get',
      'pvc/data-app-0',
      '-o=jsonpath={.spec.storageClassName}',
    );
    await app.keepsPods(() =>
      app.create(course({ persistence: { type: 'claim', storageClass } })),
    );
  });
}
