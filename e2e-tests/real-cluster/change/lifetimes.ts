import { LABEL_HELD } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import {
  Lifetime,
  seedsToPlay,
  stepsToReplay,
} from '../../../plugins/stateful-apps-backend/src/__testUtils__/lifetime/Lifetime';
import {
  LifetimeStage,
  Shape,
} from '../../../plugins/stateful-apps-backend/src/__testUtils__/lifetime/LifetimeStage';
import { Api } from '../backend/Api';
import { appPath } from '../backend/appPath';
import { Backend } from '../backend/startBackend';
import { allowChangingVolumes } from '../cluster/accounts';
import { RESOURCES } from '../cluster/compliant';
import { Run } from '../Run';
import { eventually } from '../settle';
import { playStories, Stories } from './appsChanged';
import { ChangedApp } from './ChangedApp';

function stageOf(
  app: ChangedApp,
  backend: Backend,
  input: object,
): LifetimeStage {
  const { ref, run } = app;
  let guest: Api | undefined;
  return {
    ref,
    input: { resources: RESOURCES, ...input },
    storageClass: run.storage.storageClass,
    now: Date.now,
    pass: setTimeout,
    // Any lifetime may have restarted the backend, which they share.
    api: (path, body) =>
      eventually(
        240_000,
        async () => {
          guest ??= await run.api.forGuest();
          const response = await guest.fetch(
            appPath(ref) + path,
            body && {
              method: 'POST',
              headers: { 'content-type': 'application/json' },
              body: JSON.stringify(body),
            },
          );
          if (response.status === 401) guest = undefined;
          const text = await response.text();
          assert(guest && response.status !== 503, text);
          return JSON.parse(text);
        },
        2_000,
      ),
    sh: (ordinal, script) => app.sh(ordinal, script).catch(() => undefined),
    async remove(resource, names, grace = -1) {
      await app.kubectl(
        'delete',
        resource,
        ...names,
        '--wait=false',
        '--ignore-not-found',
        `--grace-period=${grace}`,
        `--force=${grace === 0}`,
      );
    },
    list: resource => run.kubectl.get(['-n', ref.namespace, resource]),
    async annotate(key, value) {
      await app.kubectl(
        'annotate',
        '--overwrite',
        'statefulset/app',
        `${key}=${value}`,
      );
    },
    restartBackend: backend.restart,
  };
}

function story(
  name: string,
  {
    shape,
    input = () => ({}),
    seed,
  }: { shape: Shape; input?: (run: Run) => object; seed?: number },
  play: (lifetime: Lifetime, app: ChangedApp) => Promise<void>,
): Stories[string] {
  return (app, backend) =>
    app.step(name, async () => {
      // The course has no probes, and `add-storage` orphans its pods.
      if (shape.startsWith('course'))
        await app.rules({ probes: 'off', owners: 'off' });
      const lifetime = await new Lifetime(
        stageOf(app, backend, input(app.run)),
        shape,
        seed,
      ).start();
      await play(lifetime, app);
      return `${lifetime.summary}: ${outcomes(lifetime)}`;
    });
}

const outcomes = ({ owner }: Lifetime): string =>
  owner.runs.map(it => `${it.request.repair} ${it.state}`).join(', ');

const smallVolumes = ({ storage }: Run) => ({
  persistence: {
    type: 'claim',
    storageClass: storage.storageClass,
    size: '32Mi',
  },
  resources: { ...RESOURCES, limits: { memory: '512Mi' } },
});

/** Gives the servers more data than their PVC template holds. */
async function outgrow(lifetime: Lifetime, app: ChangedApp): Promise<void> {
  await lifetime.play({ repair: 'expand-volumes', size: '256Mi' });
  await app.sh(
    0,
    'for i in $(seq 70); do head -c 500000 /dev/zero | curl -sf -XPUT --data-binary @- localhost:8500/v1/kv/fill/$i; done',
  );
}

const HISTORIES: Stories = {
  expanded: story(
    'new PVCs get the expanded size',
    { shape: 'recommended', input: smallVolumes },
    async (lifetime, app) => {
      await outgrow(lifetime, app);
      const isLeader = (await app.sh(1, 'consul info')).includes(
        'state = Leader',
      );
      await lifetime.play({
        repair: 'refresh-volume',
        ordinal: isLeader ? 2 : 1,
      });
      await lifetime.play({ act: 'lose', pods: [1, 2] });
      await lifetime.play({ repair: 'scale', replicas: 4 });
      assert.equal(
        outcomes(lifetime),
        'expand-volumes done, refresh-volume done, quorum done, scale done',
        lifetime.owner.log.join('\n'),
      );
      assert.equal(
        await app.kubectl(
          'get',
          'pvc',
          '-o=jsonpath={.items[*].status.capacity.storage}',
        ),
        '256Mi 256Mi 256Mi 256Mi',
      );
    },
  ),
  scaled: story(
    'a rebuild corrects bootstrap-expect, and blocks the clients again',
    { shape: 'course' },
    async (lifetime, app) => {
      await lifetime.play({ repair: 'scale', replicas: 4 });
      const [survivor] = await app.pods();
      const unblock = async () => {
        await eventually(
          600_000,
          async () => assert(!(await app.pods()).includes(survivor)),
          1_000,
        );
        await app.kubectl(
          'patch',
          'service/app-client',
          '--type=merge',
          '-p',
          JSON.stringify({ spec: { selector: { [LABEL_HELD]: null } } }),
        );
      };
      await Promise.all([
        lifetime.play({
          act: 'kill',
          pods: [1, 2, 3],
          during: { act: 'rerun', at: 'delete-pods' },
        }),
        unblock(),
      ]);
      assert.match(
        lifetime.owner.log.join('\n'),
        /operation quorum is running[^]*quorum done: .*clients were let in/,
      );
    },
  ),
  ordered: story(
    'a rebuild corrects the voter probe too',
    {
      shape: 'recommended',
      input: () => ({
        persistence: { type: 'none' },
        podManagementPolicy: 'OrderedReady',
      }),
    },
    async lifetime => {
      await lifetime.play({ repair: 'scale', replicas: 4 });
      await lifetime.play({ act: 'kill', pods: [1, 2, 3] });
      assert.equal(outcomes(lifetime), 'scale done, quorum done');
    },
  ),
  shrunk: story(
    'a new cluster forms after a scale-down',
    { shape: 'recommended', input: () => ({ servers: 5 }) },
    async lifetime => {
      await lifetime.play({ repair: 'scale', replicas: 3 });
      await lifetime.play({ act: 'lose', pods: [0, 1, 2] });
      assert.equal(
        outcomes(lifetime),
        'scale done, form-cluster done, restore done',
      );
    },
  ),
  'snapshots-alone': story(
    'a deletion respects a swap, and a cancelled rescue is finished',
    { shape: 'nginx' },
    async lifetime => {
      await lifetime.play({ repair: 'snapshot-volumes', name: 'a' });
      await lifetime.play({
        repair: 'restore-volumes',
        snapshot: 'a',
        during: { act: 'recreate', at: 'swap-volumes' },
      });
      await lifetime.play({
        act: 'delete-pvc',
        pods: [0],
        during: { act: 'cancel', at: 'delete-pods' },
      });
      assert.match(outcomes(lifetime), /restore-volumes done, .*finish done$/);
    },
  ),
};

/** Plays random lifetimes, and the histories that a random one rarely reaches. */
export async function lifetimesPlayed(run: Run): Promise<void> {
  await allowChangingVolumes(run);
  const seeded = seedsToPlay('0,1,4').map(([seed, shape]) => [
    `seed-${seed}`,
    story(
      `${shape} keeps its writes and recovers`,
      { shape, seed },
      async lifetime => {
        const replay = stepsToReplay();
        for (const step of replay ?? []) await lifetime.play(step);
        const end =
          Date.now() + Number(process.env.LIFETIME_MINUTES ?? 30) * 60_000;
        while (!replay && Date.now() < end) await lifetime.play();
      },
    ),
  ]);
  return playStories(run, 'lifetimes', {
    ...Object.fromEntries(seeded),
    ...HISTORIES,
  });
}
