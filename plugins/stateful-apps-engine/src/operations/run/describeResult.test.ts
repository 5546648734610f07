import { loadFixture } from '../../__fixtures__';
import { caveatsOfRun, describeRun } from '../../common';
import { approvedRun, quorumLostInputs } from '../__testUtils__';
import { planRepair } from '../plan/planRepair';
import { planRestore } from '../planners/restore/planRestore';
import { nextMove } from './nextMove';

const AT = '2026-11-22T10:00:00Z';
const healthy = loadFixture('consul-persistent-healthy');

function completed(plan, more = {}) {
  const run = approvedRun(plan, more);
  run.steps = run.steps.map(it => ({ ...it, startedAt: AT, outcome: 'done' }));
  return { ...run, ...nextMove(run, undefined) };
}

function restored({ selection = {}, backup = {}, warnings = [] }) {
  const request = { repair: 'restore', backup: 'b1', ...selection };
  const plan = planRestore(healthy, request, {
    id: 'b1',
    app: healthy.ref,
    createdAt: AT,
    trigger: 'schedule',
    consul: { index: 40, term: 2, version: '1.22.5' },
    ...backup,
  });
  return completed(plan, { request, changes: { warnings, records: [] } });
}

describe('the result of a restore of selected keys', () => {
  const COUNTS = 'Keys written: 0. Keys deleted: 0.';
  const HELD = { at: AT, text: 'Locked keys: 1.', code: 'keys-held' };

  it.each([
    [
      [],
      `No key was changed: the selected keys already match the backup. ${COUNTS}`,
    ],
    [
      [HELD],
      `No key was changed, and work is left to do. ${COUNTS} ${HELD.text}`,
    ],
  ])('says first that no key changed, with the notes %j', (notes, why) => {
    const run = restored({ selection: { prefix: 'shop/' } });
    run.steps.at(-2).notes = [
      { at: AT, text: 'No key was changed.', code: 'keys-unchanged' },
      { at: AT, text: COUNTS },
    ];
    run.steps.at(-1).notes = notes;
    expect(nextMove(run, undefined)).toMatchObject({ state: 'done', why });
    expect(caveatsOfRun(run)).toEqual([]);
    expect(describeRun({ ...run, changes: undefined })).toContain(
      'Nothing was lost',
    );
  });
});

describe('the caveats of a restore', () => {
  it.each([
    [{}, 'all data'],
    [{ keys: ['a$&b'] }, 'the selected key'],
    [{ prefix: 'shop' }, 'all keys that start with the selected prefix'],
  ])('state the loss of %j once, in the past tense', (selection, what) => {
    expect(caveatsOfRun(restored({ selection }))).toEqual([
      `The restore replaced ${what} with the state of ${AT}, so any later changes were lost.`,
    ]);
  });

  it.each([
    [{ backup: { afterLossAt: AT } }, 'lacks the lost data'],
    [{ backup: { trigger: 'quorum-lost' } }, 'can lack the last writes'],
    [{ backup: { isForeign: true } }, 'another app or owner'],
    [{ selection: { safetyBackup: 'skip' } }, 'No safety backup was taken'],
    [
      { warnings: [{ code: 'vault', isDataDeleted: true, count: 1 }] },
      'was deleted',
    ],
    [{ warnings: [{ code: 'new', message: 'Act.', count: 1 }] }, 'Act.'],
  ])('keep what is special about %j', (facts, text) => {
    expect(caveatsOfRun(restored(facts)).join()).toContain(text);
  });

  it('name the affected records, and a task only if the result lacks it', () => {
    const run = restored({
      warnings: [
        {
          code: 'access-ends',
          message: 'It ends.',
          count: 1,
          names: ['token ci'],
        },
      ],
    });
    expect(caveatsOfRun(run).slice(1)).toEqual([
      'ACL records that were deleted: 1 (token ci).',
    ]);
    expect(caveatsOfRun({ ...run, why: 'Restored.' })[2]).toContain('Recreate');
  });

  it('keep the side effects that no comparison rules out', () => {
    expect(caveatsOfRun({ ...restored({}), changes: undefined })[0]).toContain(
      'newer locks were lost',
    );
  });
});

it('shows the text of a loss or note whose code is from a later release', () => {
  const run = { ...restored({}), notes: [{ code: 'later' }] };
  run.plan.notes = ['A note.'];
  run.losses.push({ code: 'later' });
  expect(caveatsOfRun(run)).toEqual([run.plan.loss.sentence, 'A note.']);
});

it('adds only the further losses to the result of a quorum repair', () => {
  const plan = planRepair(quorumLostInputs());
  Object.assign(plan.loss, { isSurvivorStale: true, openServices: ['ui'] });
  expect(caveatsOfRun(completed(plan))).toEqual([
    'An unknown number of writes from a later leader were lost.',
    expect.stringMatching(
      /^Client traffic to Service ui was not blocked.*lost\.$/,
    ),
  ]);
});

it('does not repeat that a resync deleted the data', () => {
  const request = { repair: 'refresh-volume', ordinal: 1 };
  const run = completed(planRepair(healthy, request), { request });
  expect(run.plan.loss.sentence).toContain('is deleted');
  expect(caveatsOfRun(run).join()).not.toContain('is deleted');
});
