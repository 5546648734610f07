import * as fc from 'fast-check';
import {
  DataPlace,
  HealthWatch,
  Look,
  ROLES,
  runScenario,
  Step,
} from 'practice-cluster';
import { PracticeDriver } from './__testUtils__/PracticeDriver';

jest.setTimeout(300_000);

const LOOKS_MS = 1_000;

/** The same faults each time, unless others are looked for: a change is not to fail for what was there before. */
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

/** Each deed with the time until the next one. */
const steps = fc.array(fc.tuple(step, fc.integer({ min: 1, max: 40 })), {
  minLength: 1,
  maxLength: 5,
});

const followers = ROLES.filter(each => each !== 'leader');

/** All lose what is in their containers, and those that begin anew take in a dead server by its name. */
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

/** What none of these faults brings about: it takes a repair, somebody's own hand, or another number of replicas. */
const NEVER: readonly string[] = [
  'BootstrapExpectUnmet',
  'ExcludedReturned',
  'OutdatedDataLead',
];

/** Our API has heard by then that a node is back. */
const HEARD_MS = 5_000;

/** Notes what our API says though nothing has brought it about. */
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
  'whatever happens to servers with their data in a %s',
  data => {
    it('they are called healthy only while all of them have a leader, and are called so when they are', async () => {
      const property = fc.asyncProperty(
        steps,
        fc.nat(1_000),
        async (plan, seed) => {
          // The others on these nodes would be asked as often, and nobody looks at them.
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
        },
      );
      // Looking for a smaller example takes longer than the test may.
      await fc.assert(property, {
        numRuns: 12,
        seed: SEED,
        endOnFailure: true,
        examples,
      });
    });
  },
);
