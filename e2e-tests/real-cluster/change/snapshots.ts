import {
  RepairPlanView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { allowChangingVolumes } from '../cluster/accounts';
import { untilHealthy } from '../create/directCreation';
import { recoverable } from '../policies/recoveryChecks';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

const INDEX = '/usr/share/nginx/html/index.html';

/** Takes snapshots of a created nginx, and restores them through the API and with the printed commands. */
export async function volumesRestored(app: ChangedApp): Promise<void> {
  const { kubectl } = app.run;
  const pages = () => Promise.all([0, 1].map(it => app.sh(it, `cat ${INDEX}`)));
  const edit = (text: string) =>
    Promise.all([0, 1].map(it => app.sh(it, `echo ${text} ${it} >${INDEX}`)));
  const restore: RepairRequest = {
    repair: 'restore-volumes',
    snapshot: 'first',
  };

  await app.step('a snapshot is taken', async () => {
    await allowChangingVolumes(app.run);
    await app.create(
      app.nginx({
        replicas: 2,
        volume: {
          type: 'claim',
          storageClass: app.run.storage.storageClass,
          size: '100Mi',
        },
      }),
    );
    await edit('saved');
    await app.operate({ repair: 'snapshot-volumes', name: 'first' });
    await edit('later');
  });
  await app.step('the recovery check passes', () =>
    recoverable(app.run, app.ref, ['restore-volumes']),
  );
  await app.step('one replica is restored', async () => {
    const [, other] = await app.pods();
    await app.operate({ ...restore, ordinal: 0 });
    assert.deepEqual(await pages(), ['saved 0', 'later 1']);
    assert.equal((await app.pods())[1], other);
  });
  await app.step('label tracking would prune no PVC or snapshot', async () => {
    const tracked = await kubectl.get([
      '-n',
      app.ref.namespace,
      'pvc,volumesnapshots',
      '-l=app.kubernetes.io/instance=app',
    ]);
    assert.deepEqual(
      tracked
        .filter(
          it =>
            !it.metadata.annotations?.[
              'argocd.argoproj.io/sync-options'
            ]?.includes('Prune=false'),
        )
        .map(it => it.metadata.name),
      [],
    );
    assert(tracked.some(it => it.metadata.name === 'html-app-0'));
  });
  await app.step('the restore is undone', async () => {
    const [snapshot] = /replaced-v\w+/.exec(await app.kubectl('get', 'pvc'))!;
    await app.operate({ ...restore, snapshot });
    assert.deepEqual(await pages(), ['later 0', 'later 1']);
  });
  await app.step('the printed commands restore all replicas', async () => {
    const { steps } = await app.post<RepairPlanView>('repair-plan', restore);
    await kubectl.script(steps.flatMap(it => it.commands).join('\n'), 600_000);
    await untilHealthy(app.run, app.ref);
    await eventually(60_000, async () =>
      assert.deepEqual(await pages(), ['saved 0', 'saved 1']),
    );
  });
  await app.step(
    'every volume is bound, and has its reclaim policy',
    async () => {
      const states = (await kubectl.get(['pv']))
        .filter(({ spec }) => spec.claimRef?.namespace === app.ref.namespace)
        .map(
          ({ spec, status }) =>
            `${status.phase} ${spec.persistentVolumeReclaimPolicy}`,
        );
      assert.deepEqual(states, Array(5).fill('Bound Delete'));
    },
  );
  await app.step('the snapshot is deleted', async () => {
    await app.operate({ repair: 'delete-snapshot', snapshot: 'first' });
    assert.equal(await app.kubectl('get', 'volumesnapshots', '-o=name'), '');
  });
}
