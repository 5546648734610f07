import {
  mockCredentials,
  mockServices,
  TestDatabases,
} from '@backstage/backend-test-utils';
import { makeView } from '../../__testUtils__/makeView';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { BackupRuns } from '../../protection/scheduler/BackupRuns';
import { openDatabase } from '../../lib/database/openDatabase';
import { AppStore } from '../../status/AppStore';
import { DatabaseTimelineStore } from '../timeline/DatabaseTimelineStore';
import { TrendRecorder } from './TrendRecorder';
import { TrendsService } from './TrendsService';
import { TrendTable } from './TrendTable';

const { ref } = makeView();
const at = (time: string) => `2026-11-22T${time}:00.000Z`;
const databases = TestDatabases.create({ disableDocker: true });

jest.setTimeout(60_000);

describe.each(databases.eachSupportedId())('TrendsService, %p', id => {
  it('withholds the repairs and backups of an earlier StatefulSet', async () => {
    const knex = await openDatabase(
      mockServices.database({
        knex: await databases.init(id),
        migrations: { skip: false },
      }),
    );
    const clock = new ManualClock(at('10:00'));
    const timelines = new DatabaseTimelineStore(knex);
    const backupRuns = new BackupRuns(knex);
    for (const [setUid, time] of [
      ['earlier', '09:10'],
      ['present', '09:40'],
    ]) {
      await timelines.add(ref, {
        at: at(time),
        lane: 'action',
        reason: 'RepairStarted',
        sentence: setUid,
        evidence: [],
      });
      const run = await backupRuns.claim({
        ref,
        setUid,
        trigger: 'manual',
        occasion: time,
        attempt: 1,
        startedAt: at(time),
      });
      await backupRuns.finish(run!.id, { finishedAt: at(time), bytes: 5 });
    }
    let readsEarlier = false;
    const statefulSet = { uid: 'present', creationTimestamp: at('09:30') };
    const service = new TrendsService({
      recorder: new TrendRecorder({
        table: new TrendTable(knex, clock),
        apps: new AppStore(clock),
        clock,
        logger: mockServices.logger.mock(),
      }),
      timelines,
      backupRuns,
      apps: { record: () => ({ statefulSet }) } as any,
      authorizer: {
        readableSets: async () => ({ readsEarlier }),
      } as any,
      clock,
    });
    const events = async () => {
      const caller = { credentials: mockCredentials.user() };
      const view = await service.get(ref, '1h', caller);
      return view.events.map(it => it.message ?? `${it.type} ${it.at}`);
    };

    const backup = `backup ${at('09:40')}`;
    expect(await events()).toEqual(['present', backup]);
    readsEarlier = true;
    expect(await events()).toEqual(['earlier', 'present', backup]);
  });
});
