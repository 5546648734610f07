import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { createHash } from 'node:crypto';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { openDatabase } from '../lib/database/openDatabase';
import { AppStore } from '../status/AppStore';
import { startAlerts, untilIdle } from './__testUtils__/startAlerts';

jest.setTimeout(240_000);

const MINUTE = 60_000;
const STEP_MS = 5_000;
const FAULTS = ['hangs', 'late', 'refuses', 'stores-504', 'stores-400'];
const databases = TestDatabases.create({ disableDocker: true });

/** Returns a function that picks a whole number below its argument. */
function seeded(seed: number) {
  let calls = 0;
  return (below: number) =>
    createHash('sha256').update(`${seed} ${calls++}`).digest().readUInt32BE() %
    below;
}

describe.each(databases.eachSupportedId())('the outbox in %p', id => {
  let knex;
  let clock: ManualClock;
  let apps: AppStore;
  let replicas;
  /** What the service does with a notification. */
  let behave: (title: string) => string;
  let lateMs: () => number;
  let requests: number;
  /** As in Backstage, a notification replaces the one with its scope. */
  let inbox: Map<string, { title: string; link: string; severity: string }>;
  let ownerOf: (name: string) => string;
  let listedBy: string[];

  async function start() {
    let isStopped = false;
    async function send({ payload }) {
      const mode = behave(payload.title);
      requests += 1;
      if (mode === 'late')
        await new Promise<void>(done => clock.after(lateMs(), done));
      // The request of a stopped backend ends with its connection.
      if (mode === 'hangs' || isStopped) await new Promise(() => {});
      if (mode !== 'refuses') inbox.set(payload.scope, payload);
      if (mode === 'refuses' || mode.startsWith('stores'))
        throw new Error(`Request failed with status ${mode.slice(7) || 503}`);
    }
    const of = ({ view }) => [ownerOf(view.ref.name)];
    const alerts = await startAlerts({
      ...{ knex, clock, store: apps, notifications: { send } },
      listedBy: async () => listedBy,
      owners: {
        of,
        load: async () => {},
        recipientsOf: async app => ({ entityRefs: of(app), reach: 'owners' }),
      },
    });
    return {
      ...alerts,
      async stop() {
        isStopped = true;
        const stopped = alerts.stop();
        await wait(STEP_MS);
        await stopped;
      },
    };
  }

  async function wait(ms: number) {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      await clock.advance(STEP_MS);
      await untilIdle(knex);
    }
  }

  async function restart(index = 0) {
    await replicas[index].stop();
    replicas[index] = await start();
  }

  function show(name: string, isBroken: boolean, uid = name, more = {}) {
    const state = isBroken ? 'needs-person' : 'healthy';
    apps.put(makeView({ name, state, ...more }), makeStatefulSet({ uid }));
  }

  const titles = () => [...inbox.values()].map(it => it.title);
  const open = () =>
    [...inbox.values()]
      .filter(it => it.severity === 'high')
      .map(it => it.title);
  const alertOf = (name: string) => `course/${name} on one requires action`;

  beforeAll(async () => {
    knex = await openDatabase(
      mockServices.database({ knex: await databases.init(id), migrations: {} }),
    );
  });
  beforeEach(async () => {
    await knex('alerts').delete();
    clock = new ManualClock();
    apps = new AppStore(clock);
    [inbox, requests, listedBy] = [new Map(), 0, []];
    behave = () => 'works';
    ownerOf = name => `group:default/${name}`;
    replicas = [await start()];
  });
  afterEach(async () => {
    for (const { stop } of replicas) await stop();
  });

  it('sends the other alerts while one request hangs, and repeats that one', async () => {
    behave = title => (title === alertOf('a') ? 'hangs' : 'works');
    for (const name of ['a', 'b']) show(name, true);
    await wait(MINUTE + 3 * STEP_MS);
    expect(titles()).toEqual([alertOf('b')]);
    await wait(MINUTE / 2);
    expect(replicas[0].outbox.failure).toMatch(/No response/);
    behave = () => 'works';
    await wait(3 * MINUTE);
    expect(titles()).toEqual([alertOf('b'), alertOf('a')]);
    expect(replicas[0].outbox.failure).toBeUndefined();
  });

  it('does not repeat a request that is only slow', async () => {
    [behave, lateMs] = [() => 'late', () => 1.5 * MINUTE];
    show('a', true);
    await wait(8 * MINUTE);
    expect([requests, titles()]).toEqual([1, [alertOf('a')]]);
  });

  it('resolves an alert again after a late request has replaced its end', async () => {
    behave = () => (requests === 0 ? 'late' : 'works');
    lateMs = () => 5 * MINUTE;
    show('a', true);
    await wait(4 * MINUTE);
    show('a', false);
    await wait(5 * MINUTE);
    expect(titles()).toEqual(['course/a on one is healthy again']);
  });

  it.each(['stores-504', 'stores-400'])(
    'leaves one notification, and resolves it, if the service %s',
    async mode => {
      behave = () => mode;
      show('a', true);
      await wait(3 * MINUTE);
      await restart();
      await wait(2 * MINUTE);
      expect(titles()).toEqual([alertOf('a')]);
      show('a', false);
      await wait(4 * MINUTE);
      expect(titles()).toEqual(['course/a on one is healthy again']);
    },
  );

  it('ends a digest whose app was created again while no backend ran', async () => {
    const names = ['a', 'b', 'c', 'd', 'e'];
    ownerOf = () => 'group:default/shop';
    for (const name of names) show(name, true);
    await wait(2 * MINUTE);
    await replicas[0].stop();
    for (const name of names) show(name, name === 'a', `new-${name}`);
    replicas = [await start()];
    await wait(2 * MINUTE);
    await replicas[0].prune(new Date(clock.now() - MINUTE).toISOString());
    expect([requests, open()]).toEqual([1, ['Your apps have 5 problems']]);
    show('a', false, 'new-a');
    await wait(2 * MINUTE);
    expect([...inbox.values()]).toMatchObject([
      {
        title: expect.stringMatching(/have ended for \d apps$/),
        description: expect.stringContaining('course/a on one'),
      },
    ]);
  });

  it.each([
    [['component:default/other'], '/stateful-apps/one/course/a'],
    [['component:default/own'], '/catalog/default/component/own/stateful?'],
  ])('links to a page that shows an app listed by %j', async (refs, link) => {
    listedBy = refs;
    const entityRefs = ['component:default/named', 'component:default/own'];
    show('a', true, 'a', { entityRefs });
    await wait(2 * MINUTE);
    expect([...inbox.values()][0].link).toContain(link);
  });

  // To run more: SEEDS=100.
  const length = Number(process.env.SEEDS ?? 6);
  it.each(Array.from({ length }, (_, seed) => seed))(
    'tells each problem once and resolves it once, with seed %d',
    async seed => {
      const pick = seeded(seed);
      const fleet = ['a', 'b', 'c', 'd'].map(name => ({
        ...{ name, uid: name },
        isBroken: false,
        incidents: 0,
      }));
      const toldOf = (name: string) =>
        titles().filter(it => it.startsWith(`course/${name} `)).length;
      lateMs = () => (1 + pick(30)) * 10_000;
      replicas.push(await start());

      async function disturb() {
        behave = () => (pick(3) === 0 ? 'works' : FAULTS[pick(FAULTS.length)]);
        for (const app of fleet.filter(() => pick(2) === 0)) {
          app.isBroken = !app.isBroken;
          if (app.isBroken) app.incidents += 1;
        }
        for (let minute = 0; minute < 4; minute++) {
          for (const app of fleet) {
            if (pick(6) === 0) app.uid += '+';
            show(app.name, app.isBroken, app.uid);
          }
          if (pick(4) === 0) await restart(pick(2));
          await wait(MINUTE);
        }
      }

      async function expectSettled() {
        behave = () => 'works';
        await wait(8 * MINUTE);
        expect(open().sort()).toEqual(
          fleet.filter(it => it.isBroken).map(it => alertOf(it.name)),
        );
        // A problem that returns before its end was sent continues its alert.
        for (const { name, incidents } of fleet) {
          expect(toldOf(name)).toBeLessThanOrEqual(incidents);
          expect(toldOf(name)).toBeGreaterThanOrEqual(Math.min(incidents, 1));
        }
        const before = requests;
        await wait(3 * MINUTE);
        expect(requests).toBe(before);
      }

      for (let round = 0; round < 3; round++) {
        for (let times = pick(2); times >= 0; times--) await disturb();
        await expectSettled();
      }
      for (const app of fleet) {
        app.isBroken = false;
        show(app.name, false, app.uid);
      }
      await expectSettled();
    },
  );
});
