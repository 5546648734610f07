import * as fc from 'fast-check';
import {
  DataPlace,
  HealthWatch,
  Look,
  ROLES,
  runScenario,
  Step,
} from 'practice-cluster';
import { PracticeDriver } from '../__testUtils__/PracticeDriver';

jest.setTimeout(300_000);

const LOOKS_MS = 1_000;

/**
 * A fixed seed by default, so that a change does not fail on an older,
 * unrelated bug.
 */
const SEED = Number(process.env.FAULTS_SEED ?? 1);

const role = fc.constantFrom(...ROLES);
const some = fc.subarray([...ROLES], { minLength: 1 });

const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ do: fc.constant('force-delete' as const), who: some }),
  fc.record({ do: fc.constant('delete' as const), who: some }),
  fc.record({ do: fc.constant('kill' as const), who: some }),
  fc.record({
    do: fc.constant('node' as const),
    verb: fc.constantFrom('stop', 'power-cut', 'unplug', 'start', 'plug'),
    of: role,
  }),
);

/** Each fault with the time until the next one. */
const steps = fc.array(fc.tuple(step, fc.integer({ min: 1, max: 40 })), {
  minLength: 1,
  maxLength: 5,
});

const followers = ROLES.filter(each => each !== 'leader');

/**
 * All servers lose their container data, and the restarted servers admit a dead
 * server by its name.
 */
const examples: Array<[Array<[Step, number]>, number]> = [
  [
    [
      [{ do: 'force-delete', who: ['leader'] }, 37],
      [{ do: 'force-delete', who: followers }, 2],
    ],
    12,
  ],
  [
    [
      [{ do: 'delete', who: followers }, 34],
      [{ do: 'force-delete', who: ['leader'] }, 5],
      [{ do: 'node', verb: 'plug', of: 'leader' }, 34],
      [{ do: 'delete', who: followers }, 1],
    ],
    122,
  ],
];

/**
 * Reasons that these faults cannot cause: they require a repair, a manual
 * change or scaling.
 */
const NEVER: readonly string[] = [
  'BootstrapExpectUnmet',
  'ExcludedReturned',
  'OutdatedDataLead',
];

/** The API reflects a node's return within this time. */
const HEARD_MS = 5_000;

/** Collects reported statuses that no fault explains. */
class Unfounded {
  readonly told = new Set<string>();
  readonly #stage: PracticeDriver;
  #nodeLostAt = -Infinity;

  constructor(stage: PracticeDriver) {
    this.#stage = stage;
  }

  note({ at, view }: Look): void {
    const reason = view?.verdict.reason ?? '';
    if (!this.#areNodesUp()) this.#nodeLostAt = at;
    const isUp = at - this.#nodeLostAt > HEARD_MS;
    if (NEVER.includes(reason) || (reason === 'NodeLost' && isUp)) {
      this.told.add(reason);
    }
  }

  #areNodesUp(): boolean {
    return this.#stage.world.store
      .list('nodes')
      .every(({ status }) =>
        status.conditions.some(
          (condition: { type: string; status: string }) =>
            condition.type === 'Ready' && condition.status === 'True',
        ),
      );
  }
}

const mended: Step[] = ROLES.flatMap(of => [
  { do: 'node', verb: 'start', of },
  { do: 'node', verb: 'plug', of },
]);

describe.each<DataPlace>(['container', 'claim'])(
  'random faults on servers with their data in a %s',
  data => {
    it('report healthy if and only if every server has a leader', async () => {
      const property = fc.property(steps, fc.nat(1_000), async (plan, seed) => {
        // Hide the other apps on these nodes, to save their probes.
        const stage = await PracticeDriver.start(seed, data, {
          isAlone: true,
        });
        const health = new HealthWatch(LOOKS_MS);
        const unfounded = new Unfounded(stage);
        let last: Look | undefined;
        try {
          await runScenario(
            {
              name: 'any',
              title: 'Anything',
              data,
              tells: [],
              steps: [
                ...plan.flatMap(([deed, seconds]): Step[] => [
                  deed,
                  { do: 'watch', seconds },
                ]),
                ...mended,
                { do: 'watch', seconds: 180 },
              ],
            },
            stage,
            look => {
              health.note(look);
              unfounded.note(look);
              last = look;
            },
          );
        } finally {
          await stage.stop();
        }
        expect(health.complaints).toEqual([]);
        expect([...unfounded.told]).toEqual([]);
        const servers = [...(last?.servers.values() ?? [])];
        const isWhole =
          servers.length === 3 &&
          servers.every(
            ({ leader, configuration, key }) =>
              leader !== '' &&
              key === 200 &&
              configuration.match(/Suffrage:Voter/g)?.length === 3,
          );
        const says = last?.view?.verdict.reason;
        expect({ says, isHealthy: says === 'Healthy' }).toEqual({
          says,
          isHealthy: isWhole,
        });
      });
      // Shrinking would exceed the test's timeout.
      await fc.assert(property, {
        numRuns: 12,
        seed: SEED,
        endOnFailure: true,
        examples,
      });
    });
  },
);
