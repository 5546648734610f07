import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { assertHas, chart, RESTORE, saved } from './charts';
import { OwnedApp } from './OwnedApp';

/** An app at zero that lacks one PVC is restored, and the run is disturbed in each step. */
function disturbed(
  app: OwnedApp,
  name: string,
  disturb: () => Promise<string | void>,
): Promise<void> {
  return app.step(name, async () => {
    await app.apply(chart({ replicas: 0 }));
    await app.kubectl('delete', 'pvc/data-db-1');
    const result = await disturb();
    await app.assertNoTrace();
    await app.apply(chart({ replicas: 2 }));
    await assertHas(app, 'saved');
    return result;
  });
}

export async function cancelled(app: OwnedApp): Promise<void> {
  await saved(app, chart({ replicas: 2 }));
  await disturbed(
    app,
    'a cancellation in each step leaves no trace',
    async () => {
      for (const [step, state] of [
        'stopped',
        'stopped',
        'done',
        'done',
      ].entries()) {
        const id = await app.start(RESTORE);
        await app.reached(id, step);
        await app.backend.api.post(
          `${appPath(app.ref)}/repairs/${id}/cancel`,
          {},
        );
        const run = await app.reached(id);
        assert.equal(run.state, state, run.why);
        await app.assertNoTrace();
      }
    },
  );
}

export async function killed(app: OwnedApp): Promise<void> {
  await saved(app, chart({ replicas: 2 }));
  await disturbed(app, 'the backend is killed in each step', async () => {
    const id = await app.start(RESTORE);
    const open = [];
    for (const step of [0, 1, 2, 3]) {
      const { steps } = await app.reached(id, step);
      await app.backend.crash();
      open.push(steps.findIndex(it => !it.outcome) + 1);
    }
    const { state, why } = await app.reached(id);
    assert.equal(state, 'done', why);
    return `killed in steps ${open.join(', ')}`;
  });
}
