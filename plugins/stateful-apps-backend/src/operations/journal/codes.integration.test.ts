import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import {
  caveatsOfRun,
  lossOfRun,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  nextMove,
  planRepair,
  planRestore,
} from '@stateful-apps/engine/operations';
import { loadFixture, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { openDatabase } from '../../lib/database/openDatabase';
import { DatabaseRepairJournal } from './DatabaseRepairJournal';
import { presentRun, withoutSelection } from './restricted';

const AT = '2026-11-22T10:00:00.000Z';
const healthy = loadFixture('consul-persistent-healthy');
const { ref } = healthy;
const QUORUM = { repair: 'quorum' };
const SURVIVOR_LOST = 'The most up-to-date server lost its data';

function restore(selection = {}) {
  const request: any = { repair: 'restore', backup: 'b', ...selection };
  const backup: any = {
    id: 'b',
    app: ref,
    createdAt: AT,
    consul: { index: 4, version: '1.22.5' },
  };
  return { request, plan: planRestore(healthy, request, backup) };
}

function restartOfOnlyPod() {
  const inputs = loadFixture('web-two-identities');
  inputs.statefulSet.replicas = 1;
  inputs.pods = inputs.pods.filter(it => it.ordinal === 0);
  const request: any = { repair: 'restart-pod', ordinal: 0 };
  return { request, plan: planRepair(inputs, request) };
}

const quorum = () => ({
  request: QUORUM,
  plan: planRepair(quorumLostInputs()),
});

const databases = TestDatabases.create({ disableDocker: true });

jest.setTimeout(60_000);

describe.each(databases.eachSupportedId())('the codes of a run, in %p', id => {
  /** Journals a run. Without `end`, all its steps are done. */
  async function store({ request, plan: { codes, ...plan } }: any, end?: any) {
    const knex = await databases.init(id);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    const journal = new DatabaseRepairJournal(knex);
    const approval = { approvedBy: 'ada', reason: 'A test.', approvedAt: AT };
    await journal.add({
      id: 'run',
      ref,
      setUid: 'set',
      request,
      plan,
      ...codes,
      ...approval,
      state: 'running',
      isCancelled: false,
    });
    const hold = await journal.take((await journal.open())[0], 'one');
    const find = () => journal.find(ref, 'run');
    const done: any = { startedAt: AT, outcome: 'done', notes: [] };
    for (const step of end ? [] : plan.steps.keys())
      await journal.writeStep(hold, step, done);
    await journal.end(hold, {
      ...(end ?? nextMove(await find(), undefined)),
      endedAt: AT,
    });
    const update = (row: object) => knex('repairs').update(row);
    return { knex, find, update };
  }

  it.each([
    [
      'a restore',
      () => restore({ safetyBackup: 'skip' }),
      [
        `The restore replaced all data with the state of ${AT}, so any later changes were lost. Revoked tokens work again, newer services left the catalog, and newer locks were lost. No safety backup was taken: you cannot undo this restore.`,
      ],
    ],
    ['a quorum repair', quorum, []],
  ])(
    'decide the caveats of %s, whatever its sentences say',
    async (_, planned, caveats) => {
      const { find, update } = await store(planned());
      const run = await find();
      expect(caveatsOfRun(run)).toEqual(caveats);
      const loss = { ...run.plan.loss, sentence: 'Reworded.' };
      await update({
        why: 'Other words.',
        plan: JSON.stringify({ ...run.plan, loss }),
      });
      expect(caveatsOfRun(await find())).toEqual(caveats);
    },
  );

  it('decide that an outage has ended, whatever its note says', async () => {
    const { find, update } = await store(restartOfOnlyPod());
    const run = await find();
    const [outage, ...lasting] = run.plan.notes;
    expect(outage).toContain('is down');
    const caveats = caveatsOfRun(run);
    expect(caveats).toEqual(expect.arrayContaining(lasting));
    expect(caveats).not.toContain(outage);
    const notes = run.plan.notes.map(() => 'Reworded.');
    await update({ plan: JSON.stringify({ ...run.plan, notes }) });
    expect(caveatsOfRun(await find())).toEqual(caveats);
  });

  it('decide whether a stopped repair lost a survivor, whatever its result says', async () => {
    const end = { state: 'stopped', why: 'Reworded.' };
    const lost = await store(quorum(), {
      ...end,
      losses: [{ code: 'survivor-lost' }],
    });
    expect(lossOfRun(await lost.find())).toContain(SURVIVOR_LOST);
    const kept = await store(quorum(), end);
    expect(lossOfRun(await kept.find())).toContain('lost nothing');
  });

  it('name no selected key, and are worded for a viewer who gets no names', async () => {
    const { find } = await store(restore({ prefix: 'marked/' }));
    const run = withoutSelection(presentRun(await find(), false));
    expect(JSON.stringify(run)).not.toContain('marked');
    expect(caveatsOfRun(run)).toEqual([
      expect.stringContaining('replaced the keys under the selected prefix'),
    ]);
  });

  describe('that 0.10.0 omits on the migrated database', () => {
    it('are read from the result of a run that it has ended', async () => {
      const { find, update } = await store(quorum(), {
        state: 'stopped',
        why: '',
      });
      await update({
        end_codes: null,
        why: "consul-0 was replaced. consul-0 lost its data with its pod. The newest copy is now among this repair's backups, which you can download below its steps.",
      });
      expect(lossOfRun(await find())).toContain(SURVIVOR_LOST);
    });

    it('leave only the loss that the result of a quorum repair omits', async () => {
      const { find, update } = await store(quorum());
      await update({
        end_codes: null,
        why: 'Recovered. Any writes that only the lost servers had are lost.',
      });
      expect(caveatsOfRun(await find())).toEqual([]);
      await update({ why: 'Recovered.' });
      const run = await find();
      expect(caveatsOfRun(run)).toEqual([run.plan.loss.sentence]);
    });

    it('are read from a plan that it has stored, and keep an unknown sentence', async () => {
      const { find, update } = await store(restore());
      const { plan } = await find();
      plan.notes = [
        'The app is down until a new pod is ready.',
        'It looks like etcd. With two replicas, writes may pause during a restart, unless a third voter runs elsewhere.',
        'A lasting note.',
      ];
      plan.loss.sentence = [
        `The restore replaces all data with the state of an unknown time before its upload at ${AT}.`,
        'The prefix does not end with "/", so it also matches other folders and keys whose names start with it.',
        'A selected key that the backup lacks is deleted. Keys that are held as locks are left alone. Keys are written in batches, so clients can see a partial result.',
        'The backup has no ACL tokens, so every token except a configured `initial_management` token stops working.',
        'A token that is not in the backup stops working, except a configured `initial_management` token.',
        'An unknown loss.',
        'Any data that was restored since that loss is lost again, and the status will report the loss.',
        'No safety backup is taken: you cannot undo this restore.',
      ].join(' ');
      await update({ plan_codes: null, plan: JSON.stringify(plan) });
      expect(caveatsOfRun(await find())).toEqual([
        [
          `The restore replaced all data with the state of an unknown time before its upload at ${AT}, so any later changes were lost.`,
          'Every ACL token except a configured `initial_management` token stopped working.',
          'Tokens that are not in the backup stopped working.',
          'An unknown loss.',
          'Any data that was restored since that loss was lost again.',
          'No safety backup was taken: you cannot undo this restore.',
        ].join(' '),
        'A lasting note.',
      ]);
    });

    it('are read from the notes of its steps', async () => {
      const { knex, find } = await store(restore());
      const message =
        "Vault stores its data here. The backup lacks Vault's data, so that data is deleted.";
      const changes = {
        warnings: [{ code: 'vault', message, count: 1 }],
        records: [],
      };
      const notes = [
        { at: AT, text: 'The obstacle is no longer reported.' },
        { at: AT, text: 'Compared.', restricted: { changes } },
      ];
      await knex('repair_steps')
        .where({ step: 0 })
        .update({ notes: JSON.stringify(notes) });
      const run = presentRun(await find(), false);
      expect(run.steps[0].notes[0].code).toBe('obstacle-gone');
      expect(caveatsOfRun(run)).toContain(
        "Vault's data that the backup lacked was deleted. Affected: 1.",
      );
    });
  });
});
