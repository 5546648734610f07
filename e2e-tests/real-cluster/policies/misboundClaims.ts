import assert from 'node:assert/strict';
import { ChangedApp } from '../change/ChangedApp';
import { untilHealthy } from '../create/directCreation';
import { eventually } from '../settle';

const INDEX = '/usr/share/nginx/html/index.html';

async function setReclaimPolicy(
  app: ChangedApp,
  policy: string,
): Promise<void> {
  const volumes = await app.kubectl(
    'get',
    'pvc',
    '-o=jsonpath={.items[*].spec.volumeName}',
  );
  const patch = { spec: { persistentVolumeReclaimPolicy: policy } };
  await app.kubectl(
    'patch',
    'pv',
    ...volumes.split(' '),
    '-p',
    JSON.stringify(patch),
  );
}

/** PVCs that are recreated from their export are Lost, although their retained volumes have the data. */
async function reimport(
  app: ChangedApp,
  claims: string[],
  replicas: number,
): Promise<void> {
  const exported = await app.kubectl('get', 'pvc', ...claims, '-o=json');
  const scale = (to: number) =>
    app.kubectl('scale', 'statefulset/app', `--replicas=${to}`);
  await setReclaimPolicy(app, 'Retain');
  await scale(replicas - claims.length);
  await app.kubectl('delete', 'pvc', ...claims);
  await app.run.kubectl.apply(exported, app.ref.namespace);
  await scale(replicas);
}

/** The status leads the only replica back to its volume. */
export async function misboundVolumeKept(app: ChangedApp): Promise<void> {
  await app.step('the PVC is not replaced by an empty one', async () => {
    await app.create(app.nginx({ replicas: 1, volume: { type: 'claim' } }));
    await app.sh(0, `echo kept >${INDEX}`);
    await reimport(app, ['html-app-0'], 1);
    return app.refused(
      { repair: 'recreate-claim', ordinal: 0 },
      'GoneForGood',
      'still exists',
    );
  });
  await app.step("the status's command brings the data back", async () => {
    const { next } = (await app.run.api.app(app.ref)).verdict;
    await app.run.kubectl.script(next!.command!, 60_000);
    await untilHealthy(app.run, app.ref);
    assert.equal(await app.sh(0, `cat ${INDEX}`), 'kept');
    await setReclaimPolicy(app, 'Delete');
  });
}

/** The quorum repair leads two of three servers back to their volumes. */
export async function misboundServersKept(app: ChangedApp): Promise<void> {
  await app.step('the quorum is not repaired without them', async () => {
    await app.create(app.consul({ leave: { enabled: false } }));
    await app.sh(0, 'consul kv put before kept');
    await reimport(app, ['data-app-1', 'data-app-2'], 3);
    return app.refused({ repair: 'quorum' }, 'NoWayBack', 'Bind the volumes');
  });
  await app.step("the precheck's command brings them back", async () => {
    const script = await eventually(
      60_000,
      async () => {
        const { guards } = await app.plan({ repair: 'quorum' });
        const { command = '' } = guards.find(it => it.guard === 'NoWayBack')!;
        assert.match(
          command,
          /^kubectl patch pv [^&]+&& kubectl patch pv [^&]+$/,
        );
        return command;
      },
      3_000,
    );
    await app.run.kubectl.script(script, 60_000);
    await untilHealthy(app.run, app.ref);
    assert.equal(await app.sh(2, 'consul kv get before'), 'kept');
    await setReclaimPolicy(app, 'Delete');
  });
}
