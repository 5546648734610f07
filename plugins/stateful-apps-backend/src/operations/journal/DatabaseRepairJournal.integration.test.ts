import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { LOST_IDS, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { openDatabase } from '../../lib/database/openDatabase';
import { DatabaseRepairJournal } from './DatabaseRepairJournal';

const AT = '2026-11-22T14:38:00.000Z';
const inputs = quorumLostInputs();
const { ref } = inputs;

function approved(changes: Partial<RepairRun> = {}): RepairRun {
  return approvedRun(inputs, { setUid: 'set', approvedAt: AT, ...changes });
}

const databases = TestDatabases.create({ disableDocker: true });

jest.setTimeout(60_000);

describe.each(databases.eachSupportedId())('DatabaseRepairJournal, %p', id => {
  async function create() {
    const knex = await databases.init(id);
    const database = mockServices.database({
      knex,
      migrations: { skip: false },
    });
    return {
      knex,
      journal: new DatabaseRepairJournal(await openDatabase(database)),
    };
  }

  it('lists the repairs before another', async () => {
    const { journal } = await create();
    for (const approvedAt of [AT, AT, '2020-01-01T00:00:00.000Z'])
      await journal.add({ ...approved(), state: 'done', approvedAt });
    const [before, ...older] = await journal.list(ref);
    expect(older).toHaveLength(2);
    expect(await journal.list(ref, { limit: 5, before })).toEqual(older);
  });

  it('reads the blanks that a release stored as resets', async () => {
    const { journal } = await create();
    const run = approved();
    const withResets = reset => {
      const settings = {
        backupSchedule: reset,
        resources: { limits: { cpu: reset } },
        labels: { empty: '' },
      };
      const action = { type: 'apply-settings', settings };
      return {
        request: { repair: 'update', settings },
        plan: { ...run.plan, steps: [{ action }] },
      };
    };
    await journal.add({ ...run, ...withResets('') });
    expect(await journal.find(ref, run.id)).toMatchObject(withResets(null));
  });

  it('keeps what was approved, intended and done', async () => {
    const { journal } = await create();
    const run = approved();
    expect(await journal.add(run)).toEqual(run);
    expect(await journal.find(ref, run.id)).toEqual(run);
    const [seen] = await journal.open();
    const hold = (await journal.take(seen, 'one'))!;
    const intent = { startedAt: AT, notes: [{ at: AT, text: 'Begun.' }] };
    await journal.writeStep(hold, 0, intent);
    const done = { ...intent, endedAt: AT, outcome: 'done' as const };
    await journal.writeStep(hold, 0, done);
    await journal.writeStep(hold, 1, intent);
    await journal.writeWhy(hold, 'It waits.');
    await journal.cancel(run.id);
    const steps = [done, intent, ...run.steps.slice(2)];
    expect(await journal.find(ref, run.id)).toEqual({
      ...run,
      steps,
      why: 'It waits.',
      isCancelled: true,
    });
    const why = 'It was cancelled.';
    await journal.end(hold, { state: 'stopped', why, endedAt: AT });
    expect(await journal.list(ref)).toEqual([
      {
        ...run,
        steps,
        state: 'stopped',
        why,
        endedAt: AT,
        isCancelled: true,
      },
    ]);
    expect(await journal.open()).toEqual([]);
  });

  it('adds codes to the notes that the first release stored without one', async () => {
    const { journal } = await create();
    const run = await journal.add(approved());
    const hold = await journal.take((await journal.open())[0], 'one');
    const notes = [
      'All have the same peers.json now.',
      'No server has read its peers.json: each is taken away again.',
      'Every server has what was restored.',
      'Any other note.',
    ].map(text => ({ at: AT, text }));
    const reworded = { at: AT, text: 'Staged.', code: 'peers-staged' };
    await journal.writeStep(hold, 0, { notes: [...notes, reworded] });
    const { steps } = await journal.find(ref, run.id);
    expect(steps[0].notes.map(({ code }) => code)).toEqual([
      'peers-staged',
      'peers-unstaged',
      'restore-verified',
      undefined,
      'peers-staged',
    ]);
  });

  it('allows one running repair per StatefulSet', async () => {
    const { journal } = await create();
    const runs = Array.from({ length: 10 }, () => approved());
    const running = await Promise.all(runs.map(run => journal.add(run)));
    expect(new Set(running.map(it => it.id)).size).toBe(1);
    const other = approved({ setUid: 'another set of this name' });
    expect((await journal.add(other)).id).toBe(other.id);
    for (const seen of await journal.open()) {
      const hold = (await journal.take(seen, 'one'))!;
      await journal.end(hold, { state: 'done', why: 'Done.', endedAt: AT });
    }
    const next = approved();
    expect((await journal.add(next)).id).toBe(next.id);
  });

  it('refuses the ID of another repair, running or ended', async () => {
    const { journal } = await create();
    const run = approved();
    await journal.add(run);
    const again = approved({ id: run.id, setUid: 'another set' });
    expect(await journal.add(again)).toEqual(run);
    const [seen] = await journal.open();
    const hold = (await journal.take(seen, 'one'))!;
    const end = { state: 'done', why: 'Done.', endedAt: AT } as const;
    await journal.end(hold, end);
    expect(await journal.add(run)).toEqual({ ...run, ...end });
    // Also while a third repair is running.
    await journal.add(approved());
    expect(await journal.add(run)).toEqual({ ...run, ...end });
  });

  it('gives a repair to one taker, with a higher fencing token than before', async () => {
    const { journal } = await create();
    await journal.add(approved());
    const [seen] = await journal.open();
    const holders = ['one', 'two', 'three', 'four'];
    const holds = await Promise.all(holders.map(it => journal.take(seen, it)));
    const [first, ...more] = holds.filter(it => it !== undefined);
    expect(more).toEqual([]);
    expect(first.fence).toBe(1);
    const [held] = await journal.open();
    expect(held).toMatchObject({ holder: first.holder, fence: 1 });
    await journal.raise((await journal.take(held, 'two'))!, 42);
    // A holder that has sent a heartbeat since is not taken over.
    expect(await journal.take(held, 'three')).toBeUndefined();
    const [again] = await journal.open();
    const end = { state: 'done', why: 'Done.', endedAt: AT } as const;
    await journal.end((await journal.take(again, 'three'))!, end);
    await journal.add(approved());
    const [later] = await journal.open();
    expect(await journal.take(later, 'one')).toMatchObject({ fence: 44 });
  });

  it('writes nothing for a holder that lost the lock', async () => {
    const { journal } = await create();
    const run = approved();
    await journal.add(run);
    const [seen] = await journal.open();
    const slept = (await journal.take(seen, 'one'))!;
    await journal.beat(slept);
    const [still] = await journal.open();
    expect(still.beats).toBe(1);
    const hold = (await journal.take(still, 'two'))!;
    for (const write of [
      () => journal.beat(slept),
      () => journal.release(slept),
      () => journal.writeStep(slept, 0, { startedAt: AT, notes: [] }),
      () => journal.writeWhy(slept, 'It sleeps.'),
      () => journal.end(slept, { state: 'done', why: 'Done.', endedAt: AT }),
    ]) {
      await expect(write()).rejects.toMatchObject({ name: 'LockLostError' });
    }
    expect(await journal.find(ref, run.id)).toEqual(run);
    await journal.release(hold);
    const [free] = await journal.open();
    expect(free.holder).toBeUndefined();
  });

  it('prunes old repairs, unless they are running or have saved files', async () => {
    const { journal, knex } = await create();
    const old = approved();
    await journal.add(old);
    const [seen] = await journal.open();
    const hold = (await journal.take(seen, 'one'))!;
    await journal.writeStep(hold, 0, { startedAt: AT, notes: [] });
    await journal.prune('2027-01-01T00:00:00.000Z');
    expect(await journal.list(ref)).toHaveLength(1);
    await journal.end(hold, { state: 'done', why: 'Done.', endedAt: AT });
    const saved = { id: 'one', repair_id: old.id, name: 'a.snap', salt: '' };
    await knex('repair_backups').insert({ ...saved, made_at: AT });
    await journal.prune('2027-01-01T00:00:00.000Z');
    expect(await journal.list(ref)).toHaveLength(1);
    await knex('repair_backups').delete();
    await journal.prune('2027-01-01T00:00:00.000Z');
    expect(await journal.list(ref)).toEqual([]);
    expect(await knex('repair_steps')).toEqual([]);
  });

  it('never prunes the record of excluded servers', async () => {
    const { journal } = await create();
    const run = approved();
    await journal.add(run);
    const [seen] = await journal.open();
    const hold = (await journal.take(seen, 'one'))!;
    const beyond = run.plan.steps.findIndex(it => it.isPointOfNoReturn);
    await journal.writeStep(hold, beyond, { startedAt: AT, notes: [] });
    await journal.end(hold, { state: 'done', why: 'Done.', endedAt: AT });
    await journal.prune('2127-01-01T00:00:00.000Z');
    const nodeIds = Object.values(LOST_IDS);
    expect(await journal.leftOut()).toEqual([{ ref, nodeIds }]);
  });
});
