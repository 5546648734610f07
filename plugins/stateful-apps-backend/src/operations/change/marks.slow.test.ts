import {
  Lifetime,
  seedsToPlay,
  stepsToReplay,
} from '../../__testUtils__/lifetime/Lifetime';
import { onPracticeCluster } from '../../__testUtils__/lifetime/onPracticeCluster';
import {
  changePages,
  PAGE_SOURCES,
  pickChange,
} from '../../__testUtils__/lifetime/pickChange';

jest.setTimeout(300_000);

// After each step, a lifetime reads the marks of every replica, and adds one.
it.each(seedsToPlay('570,5195,192'))(
  'loses no mark that no plan named in sequence %i of %s',
  (seed, shape) =>
    onPracticeCluster(async stage => {
      const app = await new Lifetime(stage, shape, seed, pickChange).start();
      for (const step of stepsToReplay() ?? Array(shape === 'nginx' ? 4 : 2))
        await app.play(step);
      // The marks on a kept PVC are read once its replica returns.
      if (shape === 'nginx') await app.play({ repair: 'scale', replicas: 2 });
      expect(app.owner.ledger.writes).toBeGreaterThan(0);
    }),
);

it('names only the pages that change, and rolls back no inline page', () =>
  onPracticeCluster(async stage => {
    const app = await new Lifetime(stage, 'nginx').start();
    await app.play(changePages(PAGE_SOURCES.inline));
    await app.play({ repair: 'roll-back' });
    expect(app.owner.log.join()).toMatch(/roll-back refused.*Change settings/);
    await app.play({ repair: 'scale', replicas: 1 });
    await app.play(changePages(PAGE_SOURCES.git));
    await app.play({ repair: 'restart' });
    expect(app.owner.runs.map(it => it.plan.loss?.replicas)).toEqual([
      ['app-0'],
      undefined,
      ['app-0', 'app-1'],
      undefined,
    ]);
  }));
