import {
  Lifetime,
  seedsToPlay,
  stepsToReplay,
} from '../../__testUtils__/lifetime/Lifetime';
import { onPracticeCluster } from '../../__testUtils__/lifetime/onPracticeCluster';

jest.setTimeout(900_000);

it.each(seedsToPlay('5,6,7,9'))(
  'keeps the writes and recovers in lifetime %i of %s',
  (seed, shape) =>
    onPracticeCluster(async stage => {
      const lifetime = await new Lifetime(stage, shape, seed).start();
      for (const step of stepsToReplay() ?? Array(8)) await lifetime.play(step);
      expect(lifetime.owner.ledger.writes).toBeGreaterThan(0);
      if (process.env.LIFETIME_SEEDS)
        process.stdout.write(`Seed ${seed}: ${lifetime.summary}\n`);
    }).then(undefined, error => {
      // A long run shows its failures before it ends.
      if (process.env.LIFETIME_SEEDS)
        process.stdout.write(`Seed ${seed} failed: ${error.message}\n`);
      throw error;
    }),
);
