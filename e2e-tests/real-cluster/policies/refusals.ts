import { AppView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { ChangedApp } from '../change/ChangedApp';
import { allowChangingVolumes } from '../cluster/accounts';
import { RULES } from '../cluster/admissionRules';
import { manifest } from '../cluster/manifest';
import { untilHealthy } from '../create/directCreation';
import { eventually } from '../settle';
import { blockedBy } from './recoveryChecks';

const INDEX = '/usr/share/nginx/html/index.html';

/** A quota and a rule refuse operations on volumes that could only half succeed. */
export async function volumeChangesRefused(app: ChangedApp): Promise<void> {
  await app.step('a quota with room for one of two expansions', async () => {
    await allowChangingVolumes(app.run);
    await app.kubectl(
      'create',
      'quota',
      'disks',
      '--hard=requests.storage=400Mi',
    );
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
    const refusal = await app.refused(
      { repair: 'expand-volumes', size: '256Mi' },
      'Admitted',
      'disks',
    );
    const fitting = await app.plan({ repair: 'expand-volumes', size: '200Mi' });
    assert.equal(fitting.refusedBy, undefined);
    await app.kubectl('delete', 'quota/disks');
    return refusal;
  });
  await app.step('a restore that could not delete a PVC', async () => {
    const rule = RULES['permanent-pvcs'];
    await app.operate({ repair: 'snapshot-volumes', name: 'first' });
    await app.rules({ 'permanent-pvcs': 'on' });
    const refusal = await app.refused(
      { repair: 'restore-volumes', snapshot: 'first' },
      'Admitted',
      rule.message,
    );
    await blockedBy(app, 'restore-volumes', rule);
    return refusal;
  });
}

/** The only replica's PVC is deleted, and a rule rejects its successor. */
export async function rescuedInTwoRuns(app: ChangedApp): Promise<void> {
  const claim = 'html-app-0';
  await app.step('the volume is retained, and no pod stops', async () => {
    await allowChangingVolumes(app.run);
    await app.create(app.nginx({ replicas: 1, volume: { type: 'claim' } }));
    await app.sh(0, `echo kept >${INDEX}`);
    await app.rules({ 'cost-center': 'on' });
    await app.kubectl('delete', 'pvc', claim, '--wait=false');
    let result = '';
    await app.keepsPods(async () => {
      result = await app.operate({ repair: 'rescue-claim', claim });
    });
    const volume = await app.kubectl(
      'get',
      'pvc',
      claim,
      '-o=jsonpath={.spec.volumeName}',
    );
    const [{ spec }] = await app.run.kubectl.get([`pv/${volume}`]);
    assert.equal(spec.persistentVolumeReclaimPolicy, 'Retain');
    await eventually(60_000, async () => {
      const { verdict, identities } = (await app.run.api.get(
        appPath(app.ref),
      )) as AppView;
      assert(identities[0].volumes.some(it => it.claim?.phase === 'Lost'));
      assert.equal(verdict.reason, 'VolumeTerminating');
      assert(
        verdict.sentence.includes(`remains on PersistentVolume ${volume}`),
      );
    });
    return result;
  });
  await app.step('without the rule, a second rescue finishes', async () => {
    await app.rules({ 'cost-center': 'off' });
    await app.operate({ repair: 'rescue-claim', claim });
    await untilHealthy(app.run, app.ref);
    assert.equal(
      await app.kubectl(
        'get',
        'pvc',
        claim,
        '-o=jsonpath={.metadata.deletionTimestamp}',
      ),
      '',
    );
    assert.equal(await app.sh(0, `cat ${INDEX}`), 'kept');
  });
}

/** A new pod would have more memory than the namespace allows, or less than the running pod. */
export async function memoryChecked(app: ChangedApp): Promise<void> {
  const limit = (memory: string) => ({ resources: { limits: { memory } } });
  await app.step('a limit above the LimitRange is not applied', async () => {
    const limitRange = {
      apiVersion: 'v1',
      kind: 'LimitRange',
      metadata: { name: 'memory' },
      spec: { limits: [{ type: 'Container', max: { memory: '512Mi' } }] },
    };
    await app.run.kubectl.apply(manifest([limitRange]), app.ref.namespace);
    await app.create(app.nginx(limit('64Mi')));
    return app.refused(
      { repair: 'update', settings: limit('1Gi') },
      'CanStart',
      'maximum memory usage per Container is 512Mi',
    );
  });
  await app.step('a restart names the resize that it undoes', async () => {
    const riskOf = async (ordinal: number) =>
      (await app.plan({ repair: 'restart-pod', ordinal })).risks?.find(
        it => it.code === 'MemoryReduced',
      )?.sentence ?? '';
    const spec = { containers: [{ name: 'nginx', ...limit('256Mi') }] };
    await app.kubectl(
      'patch',
      'pod/app-0',
      '--subresource=resize',
      '-p',
      JSON.stringify({ spec }),
    );
    await eventually(
      60_000,
      async () => assert.match(await riskOf(0), /256 ?Mi/),
      3_000,
    );
    assert.equal(await riskOf(1), '');
    return riskOf(0);
  });
}

/** `add-storage` orphans the pods, which the rule on owners prevents. */
export async function orphansRejected(app: ChangedApp): Promise<void> {
  const request = { repair: 'add-storage', size: '1Gi' } as const;
  const risk = 'WriteMayBeRejected';
  let id: string;
  await app.step('nothing changes unless the risk is accepted', async () => {
    await app.create(app.consul({ preset: 'course' }));
    await app.sh(0, 'consul kv put before kept');
    const { sentence, isRequired } = await eventually(
      120_000,
      async () => {
        const { risks, guards } = await app.plan(request);
        return (
          risks?.find(it => it.code === risk) ??
          assert.fail(JSON.stringify(guards))
        );
      },
      3_000,
    );
    assert(isRequired);
    assert.match(sentence, new RegExp(RULES.owners.message));
    await app.changesNothing(() =>
      assert.rejects(app.approve(request, []), new RegExp(risk)),
    );
    return sentence;
  });
  await app.step(
    'the status warns against removing the finalizer',
    async () => {
      let status = '';
      await app.keepsPods(async () => {
        ({ id } = await eventually(
          60_000,
          () => app.approve(request, [risk]),
          3_000,
        ));
        await eventually(
          180_000,
          async () => {
            const { sentence, next } = (await app.run.api.app(app.ref)).verdict;
            status = `${sentence} ${next?.sentence}`;
            assert.match(status, /not remove .*finalizer/i);
          },
          3_000,
        );
      });
      return status;
    },
  );
  await app.step('without the rule, the run ends with all data', async () => {
    await app.sh(0, 'consul kv put during kept');
    await app.rules({ owners: 'off' });
    const { state, why } = await app.ended(id);
    assert.equal(state, 'done', why);
    assert.equal(
      await app.sh(2, 'consul kv get -recurse'),
      'before:kept\nduring:kept',
    );
  });
}
