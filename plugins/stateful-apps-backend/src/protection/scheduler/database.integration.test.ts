import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { openDatabase } from '../../lib/database/openDatabase';
import { BackupRuns } from './BackupRuns';
import { BackupStates } from './BackupStates';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });
const set = { cluster: 'one', setUid: 'uid' };
const run = {
  ref: { cluster: 'one', namespace: 'course', name: 'consul' },
  setUid: 'uid',
  trigger: 'schedule' as const,
  occasion: 'due:now',
  attempt: 1,
  startedAt: '2026-01-01T00:00:00.000Z',
};

describe.each(databases.eachSupportedId())('backup runs in %s', id => {
  async function open() {
    const knex = await databases.init(id);
    return openDatabase(mockServices.database({ knex, migrations: {} }));
  }

  it('gives each attempt to one replica', async () => {
    const runs = new BackupRuns(await open());
    const claims = await Promise.all([1, 2, 3].map(() => runs.claim(run)));
    expect(claims.filter(Boolean)).toHaveLength(1);
    const retry = await runs.claim({ ...run, attempt: 2 });
    expect(await runs.lastAttempt(set, run.occasion)).toEqual(retry);
  });

  it('fails a run only if it has had no heartbeat since', async () => {
    const runs = new BackupRuns(await open());
    const { id: runId } = (await runs.claim(run))!;
    const finishedAt = run.startedAt;
    await runs.beat(runId);
    expect(await runs.finish(runId, { finishedAt, error: 'x' }, 0)).toBe(false);
    await runs.finish(runId, { finishedAt, bytes: 2 ** 32 });
    expect(await runs.finish(runId, { finishedAt, error: 'x' }, 1)).toBe(false);
    expect(await runs.list(set)).toMatchObject([
      { state: 'succeeded', bytes: 2 ** 32 },
    ]);
  });

  it('lets one replica change a state', async () => {
    const states = new BackupStates(await open(), new ManualClock());
    const changed = await Promise.all(
      [1, 2, 3].map(() =>
        states.update(set, { last_error: 'failed' }, { last_error: null }),
      ),
    );
    expect(changed.filter(Boolean)).toHaveLength(1);
    expect((await states.all())(set).last_error).toBe('failed');
  });
});
