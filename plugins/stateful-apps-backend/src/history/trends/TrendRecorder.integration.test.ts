import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import {
  HealthState,
  TrendRange,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulSetFacts } from '@stateful-apps/backstage-plugin-common/internal';
import { makeView } from '../../__testUtils__/makeView';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { isoTime } from '../../lib/clock';
import { openDatabase } from '../../lib/database/openDatabase';
import { AppStore } from '../../status/AppStore';
import { TrendRecorder } from './TrendRecorder';
import { rangeStart, trendsView } from './trendsView';
import { TrendTable } from './TrendTable';

const { ref } = makeView();
const MINUTE = 60_000;
const databases = TestDatabases.create({ disableDocker: true });

jest.setTimeout(60_000);

describe.each(databases.eachSupportedId())('TrendRecorder, %p', id => {
  async function setUp() {
    const knex = await openDatabase(
      mockServices.database({
        knex: await databases.init(id),
        migrations: { skip: false },
      }),
    );
    const clock = new ManualClock('2026-11-22T10:50:00Z');
    const table = new TrendTable(knex, clock);

    function startBackend(state: HealthState = 'healthy') {
      const apps = new AppStore(clock);
      const logger = mockServices.logger.mock();
      const recorder = new TrendRecorder({ table, apps, clock, logger });
      const backend = {
        recorder,
        logger,
        staleSince: undefined as string | undefined,
        see: (next: HealthState) =>
          apps.put(makeView({ state: next }), {} as StatefulSetFacts),
        async spans(range: TrendRange = '1h') {
          const now = clock.now();
          const hours = await recorder.read(ref, rangeStart(range, now));
          const recorded = { hours, timeline: [], backups: [] };
          const { lanes } = trendsView(ref, range, now, recorded);
          return (lanes[1]?.spans ?? []).map(
            it => `${it.from.slice(11, 19)}-${it.to.slice(11, 19)} ${it.state}`,
          );
        },
      };
      backend.see(state);
      recorder.start({ asOf: () => backend.staleSince ?? isoTime(clock) });
      return backend;
    }
    const rows = async () => (await knex('trend_hours').select('hour')).length;
    return { clock, table, startBackend, rows };
  }

  it('records a state that lasts less than a slot, and spans that cross the hour', async () => {
    const { clock, startBackend } = await setUp();
    const backend = startBackend();
    await clock.advance(62_000);
    backend.see('needs-person');
    await clock.advance(1_000);
    backend.see('healthy');
    await clock.advance(14 * MINUTE);
    expect(await backend.spans()).toEqual([
      '10:50:00-10:51:00 healthy',
      '10:51:00-10:51:10 needs-person',
      '10:51:10-11:05:03 healthy',
    ]);
    await backend.recorder.stop();
  });

  it('leaves a gap while the cluster data is stale', async () => {
    const { clock, startBackend } = await setUp();
    const backend = startBackend();
    await clock.advance(MINUTE);
    backend.staleSince = isoTime(clock);
    await clock.advance(2 * MINUTE - 1);
    backend.staleSince = undefined;
    await clock.advance(5_001);
    expect(await backend.spans()).toEqual([
      '10:50:00-10:51:20 healthy',
      '10:53:00-10:53:05 healthy',
    ]);
  });

  it('keeps samples over a restart, with the downtime as a gap', async () => {
    const { clock, startBackend } = await setUp();
    const first = startBackend();
    await clock.advance(MINUTE - 1);
    await first.recorder.stop();
    await clock.advance(2 * MINUTE + 1);
    const second = startBackend();
    await clock.advance(5_000);
    expect(await second.spans()).toEqual([
      '10:50:00-10:51:00 healthy',
      '10:53:00-10:53:05 healthy',
    ]);
  });

  it('merges backend replicas into one row, where the worst state wins', async () => {
    const { clock, startBackend, rows } = await setUp();
    const a = startBackend();
    await clock.advance(MINUTE);
    const b = startBackend('unknown');
    await clock.advance(15_000);
    b.see('healthy');
    await clock.advance(45_000);
    b.see('healing');
    await clock.advance(5_000);
    await Promise.all([b.recorder.stop(), a.recorder.stop()]);
    expect(await rows()).toBe(1);
    expect(await a.spans()).toEqual([
      '10:50:00-10:52:00 healthy',
      '10:52:00-10:52:05 healing',
    ]);
  });

  it('holds at most two hours while the database is down, then saves them', async () => {
    const { clock, table, startBackend, rows } = await setUp();
    const merge = jest
      .spyOn(table, 'merge')
      .mockRejectedValue(new Error('down'));
    const backend = startBackend();
    await clock.advance(140 * MINUTE);
    expect(backend.logger.warn).toHaveBeenCalledTimes(1);
    merge.mockRestore();
    await backend.recorder.stop();
    expect(await rows()).toBe(2);
    expect(await backend.spans('24h')).toEqual(['12:00:00-13:10:00 healthy']);
  });

  it('prunes rows after 7 days, or sooner if the retention is shorter', async () => {
    const { clock, table, rows } = await setUp();
    const hour = Math.floor(clock.now() / 3_600_000);
    for (const age of [169, 168, 1]) {
      await table.merge(ref, hour - age, { lanes: { app: 'h' }, series: {} });
    }
    await table.prune('2020-01-01T00:00:00Z');
    expect(await rows()).toBe(2);
    await table.prune('2026-11-21T00:00:00Z');
    expect(await rows()).toBe(1);
  });
});
