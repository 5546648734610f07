import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { openDatabase } from '../../lib/database/openDatabase';
import { parseSchedule } from '../../lib/schedule';
import { nextTestAt } from './settings';
import { TestTable } from './TestTable';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });
const DAY = 86_400_000;
const refOf = (name: string, cluster = 'one') => ({
  cluster,
  namespace: 'shop',
  name,
});

describe.each(databases.eachSupportedId())('two backends in %p', id => {
  let clock: ManualClock;
  let tables: TestTable[];
  const testOf = (name: string, state = 'running'): any => ({
    id: name,
    state,
    ordinal: 0,
    startedAt: new Date(clock.now()).toISOString(),
  });

  beforeEach(async () => {
    const knex = await databases.init(id);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    clock = new ManualClock();
    tables = [1, 2, 3].map(() => new TestTable({ knex, clock }));
  });

  it('run one test per app, and two per cluster', async () => {
    const [a, b] = tables;
    const added = await Promise.all([
      ...['x', 'y', 'z'].flatMap(name =>
        [a, b].map((it, at) => it.add(refOf(name), testOf(`${at}`), true)),
      ),
      a.add(refOf('x', 'two'), testOf('0'), true),
    ]);
    expect(added.filter(Boolean)).toHaveLength(3);
    await b.add(refOf('manual'), testOf('m'));
    const waiting = () => b.open().find(it => it.test.id === 'm')!;
    await b.takeSlot(waiting());
    expect(waiting().hasSlot).toBe(false);

    const first = b.open().find(it => it.hasSlot && it.ref.cluster === 'one')!;
    const end = (state: string) => ({ ...first.test, state }) as any;
    expect(await a.update(first.ref, end('passed'), 'log')).toBe(true);
    expect(await b.update(first.ref, end('not-tested'))).toBe(false);
    await a.release(first);
    await b.takeSlot(waiting());
    expect(waiting().hasSlot).toBe(true);
    expect(await b.find(first.ref, first.test.id)).toMatchObject({
      test: { state: 'passed' },
      log: 'log',
    });
  });

  it("let one create a test's pod, and another if that one never does", async () => {
    const ref = refOf('x');
    const test = testOf('t');
    const claims = async () =>
      (await Promise.all(tables.map(it => it.claim(ref, 't')))).filter(Boolean);
    await tables[0].add(ref, test, true);
    expect(await claims()).toHaveLength(1);
    expect(await claims()).toHaveLength(0);
    await clock.advance(10_000);
    expect(await claims()).toHaveLength(1);
    for (const change of [{ podUid: 'pod' }, { state: 'passed' }]) {
      await tables[0].update(ref, { ...test, ...change });
      expect(await claims()).toHaveLength(0);
    }
  });

  it('list a year, and load only what decisions need', async () => {
    const [a, , later] = tables;
    const ref = refOf('x');
    await a.add(ref, testOf('pass', 'passed'));
    for (let week = 1; week <= 52; week++) {
      await clock.advance(7 * DAY);
      await a.add(ref, testOf(`w${week}`, 'not-tested'));
    }
    await later.refresh();
    expect(
      later
        .of(ref)!
        .map(it => it.id)
        .join(),
    ).toBe('w52,w51,w50,w49,pass');
    const page = await a.list({ limit: 50 });
    const rest = await a.list({ limit: 50, before: page.at(-1)!.test });
    expect(rest.map(it => it.test.id)).toEqual(['w2', 'w1', 'pass']);
    await clock.advance(40 * DAY);
    await a.prune();
    expect(await a.list({ ref, limit: 60 })).toHaveLength(52);
  });
});

it('spreads the tests of a fleet over the week, and then keeps their rhythm', () => {
  const weekly = { parsed: parseSchedule('7d') } as any;
  const perDay = new Map<string, number>();
  for (let app = 0; app < 700; app++) {
    const first = nextTestAt(weekly, `uid-${app}`, '2027-01-01T07:12:00Z');
    const second = nextTestAt(weekly, `uid-${app}`, first);
    expect(Date.parse(second) - Date.parse(first)).toBe(7 * DAY);
    perDay.set(first.slice(0, 10), (perDay.get(first.slice(0, 10)) ?? 0) + 1);
  }
  expect(Math.max(...perDay.values())).toBeLessThan(140);
});
