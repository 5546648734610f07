import * as fc from 'fast-check';
import { ConsulWorld } from './__testUtils__/ConsulWorld';
import { VolumeWorld } from './__testUtils__/VolumeWorld';
import { World } from './__testUtils__/World';

jest.setTimeout(300_000);

const WORLDS: Record<string, () => World> = {
  volumes: () => new VolumeWorld(),
  'Consul with its own ID': () => new ConsulWorld('random'),
  'Consul with a pinned ID': () => new ConsulWorld('pinned'),
  'Consul without an ID': () => new ConsulWorld('none'),
};

const refused = (resource: string, lists: object) => inputs => ({
  ...lists,
  freshness: inputs.freshness.map(it =>
    it.resource === resource ? { ...it, state: 'forbidden' } : it,
  ),
});

const FAULTS = {
  none: undefined,
  'no PVCs': () => ({ claims: [] }),
  'no PVs': () => ({ persistentVolumes: [] }),
  'no pods': () => ({ pods: [] }),
  'PVCs refused': refused('persistentvolumeclaims', { claims: [] }),
  'pods refused': refused('pods', { pods: [] }),
};

const step = fc.record({
  event: fc.nat(),
  choice: fc.nat(20),
  restart: fc.option(fc.constantFrom(...Object.keys(FAULTS)), { freq: 3 }),
});

/** The promises that a report breaks, so that a failure names them. */
function broken({ isMissing }: World, report: ReturnType<World['report']>) {
  const { state, protection, saysLost, offerHasData } = report;
  return Object.entries({
    'an offered copy has the data that was lost': offerHasData !== false,
    'missing data is never Healthy or Protected':
      !isMissing || (state !== 'healthy' && protection !== 'protected'),
    'data that is there is never called lost': isMissing || !saysLost,
  }).flatMap(([promise, holds]) => (holds ? [] : promise));
}

it.each(Object.keys(WORLDS))('follows the data of %s', async name => {
  const seen = new Set<string>();
  const play = fc.property(
    fc.array(step, { minLength: 10, maxLength: 14 }),
    steps => {
      const world = WORLDS[name]();
      const played: string[] = [];
      const check = (what: string) => {
        const report = world.report();
        played.push(what);
        seen.add(report.state).add(report.protection);
        if (report.saysLost && report.offerHasData) seen.add('offered');
        const promises = broken(world, report);
        expect(promises.map(it => `${it}: ${played}`)).toEqual([]);
      };
      for (const { event, choice, restart } of steps) {
        const what = world.events[event % world.events.length];
        world.play(what, choice);
        check(what);
        if (!restart) continue;
        world.restart(FAULTS[restart]);
        check(`restart (${restart})`);
      }
    },
  );
  await fc.assert(play, { numRuns: Number(process.env.PROPERTY_RUNS ?? 100) });
  expect([...seen]).toEqual(
    expect.arrayContaining(['healthy', 'protected', 'offered']),
  );
});
