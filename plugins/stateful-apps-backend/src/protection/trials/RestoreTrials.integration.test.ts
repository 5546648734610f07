import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { Knex } from 'knex';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { openDatabase } from '../../lib/database/openDatabase';
import { RestoreTrials } from './RestoreTrials';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });
const REF = { cluster: 'one', namespace: 'shop', name: 'db' };
const VOLUMES = { repair: 'restore-volumes', snapshot: 'first' };
const FINISH = { repair: 'finish' };
const planOf = (type: string, request?: object) => ({
  steps: [{ action: { type } }],
  finishes: request && { request },
});
const day = (date: number) => `2027-01-0${date}T10:00:00.000Z`;

describe.each(databases.eachSupportedId())('in %p', id => {
  let knex: Knex;
  const logger = mockServices.logger.mock();

  beforeAll(async () => {
    knex = await databases.init(id);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
  });

  beforeEach(async () => {
    for (const table of ['repairs', 'backup_rehearsals', 'restore_trials'])
      await knex(table).delete();
  });

  async function startBackend() {
    const clock = new ManualClock(day(5));
    const trials = new RestoreTrials({ knex, clock, logger });
    await trials.refresh();
    expect(logger.warn).not.toHaveBeenCalled();
    return trials;
  }

  const addRun = (
    at: string,
    request: object,
    plan = planOf('swap-volumes'),
    state = 'done',
  ) =>
    knex('repairs').insert({
      ...{ ...REF, id: at, set_uid: 'uid', state, approved_by: '', reason: '' },
      ...{ request: JSON.stringify(request), plan: JSON.stringify(plan) },
      ...{ approved_at: at, ended_at: at },
    });

  const addRehearsal = (at: string, state: string) =>
    knex('backup_rehearsals').insert({
      ...{ ...REF, id: at, backup_id: 'backup', heartbeat_at: at },
      rehearsal: JSON.stringify({ state, finishedAt: at }),
    });

  it.each<[string, boolean, object, ReturnType<typeof planOf>?, string?]>([
    ['a restore of volumes', true, VOLUMES, undefined, undefined],
    [
      'a restore of a backup',
      true,
      { repair: 'restore' },
      planOf('restore-backup'),
      undefined,
    ],
    [
      'a completed restore',
      true,
      FINISH,
      planOf('swap-volumes', VOLUMES),
      undefined,
    ],
    [
      'a reverted restore',
      false,
      FINISH,
      planOf('settle-volumes', VOLUMES),
      undefined,
    ],
    ['a stopped restore', false, VOLUMES, undefined, 'stopped'],
    [
      'an undo',
      false,
      { ...VOLUMES, snapshot: 'replaced-v1a' },
      undefined,
      undefined,
    ],
    [
      "one PVC's undo",
      false,
      { ...VOLUMES, snapshot: 'data-db-0-replaced-v1a' },
      undefined,
      undefined,
    ],
    [
      "a copy's run",
      false,
      { repair: 'copy-snapshot', snapshot: 'restore' },
      undefined,
      undefined,
    ],
  ])('counts %s: %p', async (_, counts, request, plan, state) => {
    await addRun(day(1), request, plan, state);
    expect((await startBackend()).of(REF)).toEqual(
      counts ? { kind: 'restore', triedAt: day(1), setUid: 'uid' } : undefined,
    );
  });

  it('keeps the newest of what the database has, after the runs have expired', async () => {
    await addRun(day(1), VOLUMES);
    await addRehearsal(day(2), 'passed');
    await addRehearsal(day(3), 'failed');
    await startBackend();
    await knex('repairs').delete();
    await knex('backup_rehearsals').delete();
    expect((await startBackend()).of(REF)).toEqual({
      kind: 'rehearsal',
      triedAt: day(2),
    });
  });

  it('finds the restore that a stored copy had displaced', async () => {
    await addRun(day(1), VOLUMES);
    const copy = { ...REF, kind: 'copy', tried_at: day(2) };
    await knex('restore_trials').insert(copy);
    expect((await startBackend()).of(REF)?.kind).toBe('restore');
  });

  it('prunes only the old trials of forgotten apps', async () => {
    const trials = await startBackend();
    await knex('known_apps').insert({ ...REF, uid: 'uid', record: '{}' });
    for (const [name, date] of Object.entries({ db: 1, gone: 1, recent: 4 }))
      await trials.record(
        { ...REF, name },
        { kind: 'restore', triedAt: day(date) },
      );
    await trials.prune(day(3));
    const names = await knex('restore_trials').orderBy('name').pluck('name');
    expect(names).toEqual(['db', 'recent']);
  });

  it('agrees between backends, whichever writes last', async () => {
    const [one, other] = [await startBackend(), await startBackend()];
    const onChange = jest.fn();
    other.subscribe(onChange);
    await one.record(REF, { kind: 'rehearsal', triedAt: day(4) });
    await other.record(REF, { kind: 'restore', triedAt: day(3) });
    await other.refresh();
    expect(other.of(REF)?.kind).toBe('rehearsal');
    await addRun(day(5), VOLUMES);
    await other.refresh();
    await other.refresh();
    expect(other.of(REF)?.triedAt).toBe(day(5));
    expect(onChange).toHaveBeenCalledTimes(3);
  });
});
