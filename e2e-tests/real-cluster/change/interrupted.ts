import assert from 'node:assert/strict';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

/** A restart, and an update that fails. The way back is the one that the status offers. */
export async function failedAndRolledBack(app: ChangedApp): Promise<void> {
  const status = async () => (await app.run.api.app(app.ref)).verdict;
  await app.step('restart', async () => {
    await app.create(app.consul());
    await app.sh(0, 'consul kv put before kept');
    return app.operate({ repair: 'restart' });
  });
  await app.step('an update whose pod fits no node', () =>
    app.operate(
      {
        repair: 'update',
        settings: { resources: { requests: { cpu: '200' } } },
      },
      'needs-person',
    ),
  );
  await app.step('the rollback that the status offers', async () => {
    const { sentence, next } = await status();
    assert.deepEqual(next?.requests, [{ repair: 'roll-back' }], sentence);
    await app.operate(next.requests[0]);
    await eventually(20_000, async () =>
      assert.equal((await status()).reason, 'Healthy'),
    );
    assert.equal(await app.field('.spec.updateStrategy.type'), 'RollingUpdate');
    assert.equal(await app.sh(2, 'consul kv get before'), 'kept');
    return `${sentence} ${next.sentence}`;
  });
}
