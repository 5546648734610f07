import { createMockDirectory } from '@backstage/backend-test-utils';
import { RepairDriver } from '../__testUtils__/RepairDriver';
import { testKey } from '../consulBackups/repository/__testUtils__/keys';

// Uses real HTTP to the practice cluster, and minutes of simulated time.
jest.setTimeout(300_000);

const store = createMockDirectory();

it('backs up a rebuilt cluster only once its data is back, and marks no loss', async () => {
  const stage = await RepairDriver.start('container', undefined, {
    backups: {
      keys: [testKey(1)],
      store: { type: 'local', directory: store.path },
    },
  });
  try {
    const [first, ...pods] = await stage.names();
    await stage.ask(first, '/v1/kv/before', 'kept');
    await stage.act({ kind: 'delete-pods', pods, graceSeconds: 0 });
    const id = await stage.repair();
    await stage.until(
      async () => (await stage.api('/backups', {})).status !== 409 || undefined,
    );
    const { state, plan, steps } = (await stage.api(`/repairs/${id}`)).body;
    const restore = plan.steps.findIndex(
      it => it.action.type === 'restore-snapshot',
    );
    expect([state, steps[restore].outcome]).toEqual(['running', 'done']);

    await stage.ended(id);
    const backups = await stage.until(async () => {
      const { items } = (await stage.api('/backups')).body;
      return items[0]?.trigger === 'after-repair' ? items : undefined;
    });
    expect(backups[1].trigger).toBe('manual');
    for (const { afterLossAt } of backups) expect(afterLossAt).toBeUndefined();
  } finally {
    await stage.stop();
  }
});
