import {
  BackupsView,
  DeleteAppResult,
  LABEL_HELD,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { RESOURCES } from '../cluster/compliant';
import { eventually } from '../settle';
import { RESUME, SyncedApp } from './SyncedApp';

export function deployConsul(synced: SyncedApp, input: object): Promise<void> {
  const { app } = synced;
  const requests = { ...RESOURCES.requests, cpu: '10m' };
  return app.step('Consul is synced', async () => {
    await synced.render(
      app.consul({ ...input, resources: { ...RESOURCES, requests } }),
    );
    await app.sh(0, 'consul kv put before kept');
    synced.checkData = async () =>
      assert.equal(await app.sh(0, 'consul kv get before'), 'kept');
  });
}

/** The operations that change a rendered Consul's pod template. */
export async function consulChanged(synced: SyncedApp): Promise<void> {
  const { app } = synced;
  const upgrade = {
    repair: 'upgrade',
    image: 'hashicorp/consul:1.14',
  } as const;
  await deployConsul(synced, { image: 'hashicorp/consul:1.13' });
  await app.step('upgrade', async () => {
    await app.refused(upgrade, 'NobodyElseActs', 'partition: 3');
    synced.pod.containers[0].image = upgrade.image;
    synced.set.spec.updateStrategy = { rollingUpdate: { partition: 3 } };
    await synced.sync();
    const why = await synced.operate(upgrade, {
      needsPause: true,
      advice: /remove the partition/,
      follow: () => delete synced.set.spec.updateStrategy,
    });
    assert.doesNotMatch(await app.field('.spec.updateStrategy'), /3|OnDelete/);
    return why;
  });
  await app.step('a removal names the source', () =>
    app.refused(
      { repair: 'update', settings: { antiAffinity: { type: 'off' } } },
      'Applies',
      'Make this change in Flux',
    ),
  );
  await synced.updateAndRemove();
}

/** The other operations on a rendered Consul with PVCs, and its deletion. */
export async function consulMaintained(synced: SyncedApp): Promise<void> {
  const { app } = synced;
  await deployConsul(synced, { tls: true });
  await synced.step({ repair: 'renew-certificate' });
  await synced.step({ repair: 'restart' });
  await app.step('refresh-volume', async () => {
    const { quorum } = await app.run.api.app(app.ref);
    const ordinal = quorum?.leader === 'app-2' ? 1 : 2;
    return synced.operate({ repair: 'refresh-volume', ordinal });
  });
  await app.step('restore', async () => {
    await eventually(120_000, () => app.post('backups', {}), 3_000);
    const { id } = await eventually(
      120_000,
      async () => {
        const { items } = (await app.run.api.get(
          `${appPath(app.ref)}/backups`,
        )) as BackupsView;
        return (
          items.find(it => it.counts?.keys) ?? assert.fail('No backup yet.')
        );
      },
      2_000,
    );
    await app.sh(0, 'consul kv delete before');
    return synced.operate({ repair: 'restore', backup: id });
  });
  await synced.scale(4);
  await app.step('deleting its PVCs and Secrets requires a pause', async () => {
    const remove = () =>
      app.post<DeleteAppResult>('deletion', {
        deleteClaims: true,
        deleteSecrets: true,
      });
    await app.changesNothing(remove);
    const { failure } = await remove();
    await synced.script(/`(.+)`/.exec(failure!.next)![1]);
    const { outcome, followUp = [] } = await remove();
    assert.equal(outcome, 'done');
    assert.match(followUp.join(' '), new RegExp(`remove the app.*${RESUME}`));
    return followUp.join(' ');
  });
}

/** A rendered Consul without volumes is rebuilt, with a sync in the middle, and moved onto PVCs. */
export async function consulRebuilt(synced: SyncedApp): Promise<void> {
  const { app } = synced;
  await deployConsul(synced, { preset: 'course', readinessProbe: true });
  await app.step('a rebuild reports that a sync let clients in', async () => {
    const [survivor] = await app.pods();
    await app.kubectl('delete', 'pod/app-1', 'pod/app-2', '--force');
    return synced.operate(
      { repair: 'quorum' },
      {
        needsPause: true,
        advice: /clients were let in/,
        async meanwhile() {
          await eventually(
            300_000,
            async () => assert(!(await app.pods()).includes(survivor)),
            1_000,
          );
          assert(
            (await app.kubectl('get', 'services', '-o=wide')).includes(
              LABEL_HELD,
            ),
          );
          await synced.sync();
        },
      },
    );
  });
  await moveOntoClaims(synced);
}

/** Runs `add-storage`, and copies its PVC template into the source. */
export async function moveOntoClaims(synced: SyncedApp): Promise<void> {
  // The operation orphans the pods.
  await synced.app.rules({ owners: 'off' });
  await synced.step(
    { repair: 'add-storage', size: '1Gi' },
    {
      needsPause: true,
      advice:
        /add `(.+?)` to volumeClaimTemplates. Mount (\S+) at (\S+) in container consul.(?: Set fsGroup to (\d+))?/,
      follow(template, name, mountPath, fsGroup) {
        const { set, pod } = synced;
        set.spec.volumeClaimTemplates = [JSON.parse(template)];
        (pod.containers[0].volumeMounts ??= []).push({ name, mountPath });
        if (fsGroup) (pod.securityContext ??= {}).fsGroup = Number(fsGroup);
      },
    },
  );
}

/** A rendered Consul loses all servers after its source has removed one, so `bootstrap-expect` is too high. */
export async function consulFormed(synced: SyncedApp): Promise<void> {
  const { app } = synced;
  await deployConsul(synced, { persistence: { type: 'none' } });
  await app.step('all servers are lost', async () => {
    synced.set.spec.replicas = 2;
    await synced.sync();
    await app.kubectl('delete', 'pods', '-l=app=app', '--force');
    synced.checkData = async () =>
      assert.match(await app.sh(0, 'consul kv put after a'), /Success/);
  });
  await synced.step(
    { repair: 'form-cluster' },
    {
      needsPause: true,
      advice: /set bootstrap-expect to (\d+), also where the startup probe/,
      follow(count) {
        const text = JSON.stringify(synced.pod.containers);
        synced.pod.containers = JSON.parse(
          text.replace(/(?<=bootstrap-expect=|alive\\" -lt )3/g, count),
        );
      },
    },
  );
}
