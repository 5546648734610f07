import { setTimeout as sleep } from 'node:timers/promises';
import { listFleet } from '../backend/clients';
import { Options } from '../options';
import { counted, Result } from '../results/Result';
import { Rig } from '../Rig';
import { coldStart } from './coldStart';

const APPS = 200;
const PODS = 3 * APPS;
const LOOP_MS = 10_000;
/** An even number, because two reports share an assessment. */
const LOOPS = 6;

/** Measures what it costs that every pod of a busy Patroni reports a new position every ten seconds. */
export function measurePatroni(options: Options): Promise<Result[]> {
  return Rig.with({ apps: APPS, consulApps: 0 }, options, async rig => {
    let position = 0;
    const report = async (loops: number, loopMs = LOOP_MS) => {
      const start = performance.now();
      for (let turn = 0; turn < loops * PODS; turn++) {
        await sleep(
          Math.max(start + (turn * loopMs) / PODS - performance.now(), 0),
        );
        if (loopMs > 0) position += 100;
        await rig.reportPosition(
          turn % APPS,
          Math.floor(turn / APPS) % 3,
          position,
        );
      }
    };
    await report(1, 0);
    return rig.withBackend('plugin', async backend => {
      await coldStart(rig, backend);
      await report(LOOPS);
      await rig.resetCounts();
      const before = await backend.process.call('databaseWrites');
      if (before === 0) throw new Error('Database writes are not counted.');
      const cores = await backend.profile('patroni', () =>
        backend.coresDuring(() => report(LOOPS)),
      );
      const writes = (await backend.process.call('databaseWrites')) - before;
      const { objectRequests, probeRequests } = await rig.counts();
      const { counts, items } = await listFleet(backend.url, rig.tokens[0]);
      if (counts.healthy !== APPS || !items[0].sentence?.includes('primary'))
        throw new Error(
          `Not all apps are a healthy Patroni: ${JSON.stringify([counts, items[0]])}`,
        );
      const row = { id: 'B16', size: counted(APPS, 'busy Patroni app') };
      return [
        {
          ...row,
          measure: 'CPU',
          unit: 'cores',
          plugin: cores,
          goal: { atMost: 0.05 },
        },
        {
          ...row,
          measure: 'API requests in 60 s',
          unit: 'requests',
          plugin: objectRequests + probeRequests,
          goal: { atMost: 0 },
        },
        {
          ...row,
          measure: 'database writes in 60 s, without trends',
          unit: 'writes',
          plugin: writes,
          goal: { atMost: 0 },
        },
      ];
    });
  });
}
