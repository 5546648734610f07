import assert from 'node:assert/strict';
import { createApp, untilHealthy } from '../create/directCreation';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

const OLD = 'hashicorp/consul:1.13';
const NEW = 'hashicorp/consul:1.14';
const MISTYPED = 'hashicorp/consul:1.14.111';

export async function upgraded(app: ChangedApp, input: object): Promise<void> {
  await app.step('a mistyped image stops no server', async () => {
    await app.create(app.consul({ ...input, image: OLD }));
    await app.keepsPods(async () =>
      assert.match(
        await app.operate({ repair: 'upgrade', image: MISTYPED }, 'stopped'),
        /cannot be pulled/,
      ),
    );
  });
  await app.step('1.13 becomes 1.14', () =>
    app.underWrites(async () => {
      await app.operate({ repair: 'upgrade', image: '1.14' });
      assert.equal(
        (await app.sh(0, 'consul members')).match(/alive +server +1\.14/g)
          ?.length,
        3,
      );
      assert.equal(
        await app.field('.spec.updateStrategy.type'),
        'RollingUpdate',
      );
    }),
  );
  await app.step(
    'a rerun keeps the image, and a downgrade is refused',
    async () => {
      await app.keepsPods(() => app.create(app.consul(input)));
      assert.match(
        await app.findings(
          app.consul({ ...input, image: 'hashicorp/consul:1.7' }),
          'refusal',
        ),
        /downgrade.*backup/,
      );
      assert.match(
        await app.refusal({ repair: 'upgrade', image: OLD }),
        /downgrade/,
      );
    },
  );
}

export async function upgradedUnderHelm(app: ChangedApp): Promise<void> {
  await app.step(
    'the plan names the values, then paces the waiting rollout',
    async () => {
      await app.create(app.consul({ image: OLD, tls: true, acls: true }));
      await app.kubectl(
        'annotate',
        'statefulset/app',
        'meta.helm.sh/release-name=app',
      );
      await eventually(60_000, async () =>
        assert.match(
          await app.refusal({ repair: 'upgrade', image: NEW }),
          /server.updatePartition to 3/,
        ),
      );
      await app.kubectl(
        'patch',
        'statefulset/app',
        '-p',
        '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":3}}}}',
      );
      await app.kubectl('set', 'image', 'statefulset/app', `consul=${NEW}`);
      await app.operate({ repair: 'upgrade', image: NEW });
      assert.deepEqual(await app.pods('.spec.containers[0].image'), [
        NEW,
        NEW,
        NEW,
      ]);
      assert.equal(
        await app.field('.spec.updateStrategy.rollingUpdate.partition'),
        '3',
      );
    },
  );
}

export async function corrected(app: ChangedApp): Promise<void> {
  const mistype = async () => {
    await untilHealthy(app.run, app.ref);
    await createApp(app.run, app.consul({ image: MISTYPED }));
    await eventually(
      120_000,
      async () =>
        assert.equal(
          (await app.run.api.app(app.ref)).identities[2].reason,
          'ImagePullBackOff',
        ),
      2_000,
    );
  };
  await app.step('a rollback replaces the broken server', async () => {
    await app.create(app.consul({ image: NEW }));
    await mistype();
    return app.operate({ repair: 'roll-back' });
  });
  await app.step('a rerun corrects a mistyped tag', async () => {
    await mistype();
    await eventually(
      30_000,
      async () =>
        assert.equal(
          await app.findings(app.consul({ image: NEW }), 'refusal'),
          '',
        ),
      3_000,
    );
    await app.create(app.consul({ image: NEW }));
  });
  const memory = (value: string) => ({
    repair: 'update' as const,
    settings: {
      resources: { requests: { memory: value }, limits: { memory: value } },
    },
  });
  await app.step('a failing update stops one server only', async () => {
    const before = await app.pods();
    const why = await app.operate(memory('900Ti'), 'needs-person', [
      'NoNodeFits',
    ]);
    assert.equal(
      (await app.pods()).filter(uid => before.includes(uid)).length,
      2,
    );
    await app
      .sh(0, 'consul kv put a b')
      .catch(() => app.sh(1, 'consul kv put a b'));
    return why;
  });
  await app.step('the next update corrects it', () =>
    app.operate(memory('512Mi')),
  );
}
