import * as fc from 'fast-check';
import { Data, RestoredApp } from '../operations/__testUtils__/RestoredApp';

jest.setTimeout(300_000);

const PVC = 'data-db-0';

/** The signs that another tool leaves on a PVC that it has filled or chosen. */
const SIGNS = [
  { hasDataSource: true },
  { choseVolume: true },
  { labels: { 'velero.io/restore-name': 'r' } },
];

const FAULTS = [
  undefined,
  undefined,
  () => ({ claims: [] }),
  () => ({ persistentVolumes: [] }),
  model => ({
    claims: [],
    freshness: model.freshness.map(it =>
      it.resource === 'persistentvolumeclaims'
        ? { ...it, state: 'forbidden' }
        : it,
    ),
  }),
];

/** Knows the bytes. A volume's first write names its data, and each new volume gets one at once. */
class World {
  readonly app = new RestoredApp(1);
  readonly sets: string[] = [];
  /** The data that nobody has given up. */
  expected: number;

  constructor() {
    this.app.write();
    this.expected = this.present;
  }

  get present(): number {
    return this.nameOf(PVC);
  }

  nameOf(volume: string): number {
    return this.app.data.get(volume)![0];
  }

  play(event: string, choice: number): void {
    const { app } = this;
    const pick = <T>(all: T[]): T | undefined => all[choice % all.length];
    const view = app.view();
    if (event === 'write') app.write();
    if (event === 'copy') this.sets.push(app.snapshot());
    if (event === 'lose') this.#fill(() => app.lose(PVC));
    if (event === 'move' && !view.loss)
      app.replace(PVC, app.data.get(PVC)!, pick(SIGNS)!);
    if (event === 'move badly')
      this.#fill(() => app.replace(PVC, [] as Data, pick(SIGNS)!));
    if (event === 'answer' && view.loss?.question) {
      const key = this.present === this.expected ? 'kept' : 'lost';
      app.annotate(
        `stateful-apps.io/data-${key}`,
        view.loss.question.changes.join(),
      );
    }
    if (event === 'accept' && view.loss && !view.loss.question) {
      app.acceptLoss();
      this.expected = this.present;
    }
    const source = {
      restore: pick(this.sets),
      'take the offer': view.verdict.next?.requests?.[0]?.snapshot,
      undo: pick([...app.data.keys()].filter(it => it.includes('-replaced-'))),
    }[event];
    if (source) this.#restore(source);
  }

  #fill(replace: () => void): void {
    replace();
    this.app.write();
  }

  /** A plan gives the present data up, unless it says that the loss stays. */
  #restore(snapshot: string): void {
    const request = { repair: 'restore-volumes', snapshot } as const;
    const { risks = [] } = this.app.plan(request);
    const keepsLoss = JSON.stringify(risks).includes('after that loss');
    const wasMissing = this.present !== this.expected;
    if (this.app.operate(request) && !keepsLoss && !wasMissing)
      this.expected = this.present;
  }
}

const step = fc.record({
  event: fc.constantFrom(
    ...['write', 'copy', 'copy', 'copy', 'lose', 'lose', 'move', 'move badly'],
    ...['answer', 'accept', 'restore', 'take the offer', 'undo'],
  ),
  choice: fc.nat(10),
  fault: fc.constantFrom(...FAULTS),
});

/** Each promise is checked alone, so that a failure names it. */
const PROMISES = {
  'an offered copy has the data that was lost': (world: World, view) => {
    const offer = view.verdict.next?.requests?.[0]?.snapshot;
    return !offer || world.nameOf(`${PVC}-${offer}`) === world.expected;
  },
  'missing data is never Healthy or Protected': (world: World, view) =>
    world.present === world.expected ||
    (view.verdict.state !== 'healthy' && view.protection.state !== 'protected'),
  'data that is there is never called lost': (world: World, view) =>
    world.present !== world.expected || view.verdict.reason !== 'VolumeLost',
};

it.each(Object.keys(PROMISES))('%s', async promise => {
  const seen = new Set<string>();
  const play = fc.property(
    fc.array(step, { minLength: 10, maxLength: 14 }),
    steps => {
      const world = new World();
      const { app } = world;
      const check = () => {
        const view = app.view();
        seen.add(view.verdict.reason);
        expect(PROMISES[promise](world, view)).toBe(true);
      };
      for (const { event, choice, fault } of steps) {
        world.play(event, choice);
        check();
        app.fault = fault;
        app.wait();
        check();
        app.fault = undefined;
      }
    },
  );
  await fc.assert(play, { numRuns: Number(process.env.PROPERTY_RUNS ?? 100) });
  expect([...seen]).toEqual(expect.arrayContaining(['Healthy', 'VolumeLost']));
});
