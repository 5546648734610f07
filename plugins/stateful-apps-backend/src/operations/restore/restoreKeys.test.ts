import { DEFAULT_KEY_LIMITS } from '@stateful-apps/backstage-plugin-common/internal';
import { keyRecord, sessionRecord } from '../../__testUtils__/snapshots';
import { ActionUndoneError } from '../actions/errors';
import { ScriptedRestore } from './__testUtils__/ScriptedRestore';

const RESTORE = { type: 'restore-keys', prefix: 'k/' };
const held = key => keyRecord(key, 'new', { Session: 's', ModifyIndex: 9 });

function rigOf(backup, live) {
  const rig = new ScriptedRestore(backup, live);
  rig.answers['read-key-limits'] = () => DEFAULT_KEY_LIMITS;
  rig.answers['check-keys'] = ({ keys }) =>
    keys.flatMap((key, at) => (key === 'k/denied' ? [at] : []));
  for (const probe of rig.inputs.probes.values()) probe.config = { acl: true };
  return rig;
}

describe('a restore of selected keys', () => {
  it('leaves held keys alone, and names them', async () => {
    const backup = [keyRecord('k/a', 'old'), keyRecord('k/leader', 'old')];
    const locks = [held('k/leader'), held('k/new')];
    const extra = keyRecord('k/z', '', { ModifyIndex: 5 });
    const rig = rigOf(backup, [...locks, extra]);
    expect(await rig.perform(RESTORE)).toBe(
      'Keys written: 1. Keys deleted: 1.',
    );
    expect(rig.sent('write-keys')).toMatchObject([
      { keys: [{ key: 'k/a' }], deletes: ['k/z'], indexes: [0, 5] },
    ]);
    rig.live = [backup[0], ...locks];
    expect(await rig.perform({ ...RESTORE, type: 'verify-restore' })).toBe(
      'Selected keys that match the backup: 1.',
    );
    expect(rig.report).toContain('left alone: 2 (k/leader, k/new)');
  });

  it.each([
    [{ running: true }, 0],
    [['ended', 'running'], 0],
    [{ ended: true }, 1],
  ])('with a semaphore held by %j, writes %i keys', async (Holders, count) => {
    const rig = rigOf(
      [keyRecord('k/.lock', '{"Limit":2,"Holders":{}}')],
      [
        sessionRecord('running', 'worker'),
        keyRecord('k/.lock', JSON.stringify({ Limit: 2, Holders })),
      ],
    );
    expect(await rig.perform(RESTORE)).toContain(`Keys written: ${count}.`);
    expect(rig.sent('write-keys')).toHaveLength(count);
    expect(rig.report.includes('No key was changed.')).toBe(count === 0);
  });

  it('stops at its check only if neither side has a matching key', async () => {
    const check = (backup, live) =>
      rigOf(backup, live).perform({ ...RESTORE, type: 'check-restore' });
    const [other, key] = [keyRecord('K/a', 'x'), keyRecord('k/a', 'x')];
    await expect(check([other], [other])).rejects.toThrow(
      'No key in the backup or in the cluster starts with the prefix',
    );
    for (const sides of [
      [[key], [key]],
      [[key], []],
      [[], [key]],
      [[], [held('k/a')]],
    ])
      expect(await check(...sides)).toMatch(/^The backup is intact/);
  });

  it('skips a key that is locked meanwhile, and rewrites one that changed', async () => {
    const rig = rigOf([keyRecord('k/a', 'old'), keyRecord('k/b', 'old')], []);
    rig.answers['write-keys'] = ({ indexes }) => {
      rig.live = [held('k/a'), keyRecord('k/b', 'new', { ModifyIndex: 8 })];
      return indexes[0] === 0 ? [0, 1] : '';
    };
    expect(await rig.perform(RESTORE)).toBe(
      'Keys written: 1. Keys deleted: 0.',
    );
    expect(rig.sent('write-keys')[1]).toMatchObject({
      keys: [{ key: 'k/b' }],
      indexes: [8],
    });
  });

  it.each([
    ['k/x//y', 500_000, 'a URL cannot address its name'],
    ['k/x\ny', 500_000, 'a URL cannot address its name'],
    ['k/huge', 600_000, 'kv_max_value_size is 524288'],
    [Buffer.from('k/\xff', 'latin1'), 1, 'not UTF-8'],
    ['k/denied', 1, 'lacks key:write'],
  ])('writes nothing if %j cannot be written', async (key, bytes, cause) => {
    const bad = keyRecord(key, 'x'.repeat(bytes));
    const rig = rigOf([keyRecord('k/a', 'old'), bad], []);
    await expect(
      rig.perform({ ...RESTORE, type: 'check-restore' }),
    ).rejects.toThrow(cause);
    await expect(rig.perform(RESTORE)).rejects.toThrow(ActionUndoneError);
    expect(rig.sent('write-keys')).toEqual([]);

    // A key that already matches is not written, so it is no obstacle.
    rig.live = [bad];
    expect(await rig.perform(RESTORE)).toContain('Keys written: 1.');
  });

  it('counts the writes of a failed attempt, and of the next', async () => {
    const keys = Array.from({ length: 70 }, (_, n) => keyRecord(`k/${n}`, 'x'));
    const rig = rigOf(keys, []);
    rig.answers['write-keys'] = command =>
      command.keys.length < 64 ? new Error('disk full') : '';
    await expect(rig.perform(RESTORE)).rejects.toThrow(
      'disk full. Keys written: 64. Keys deleted: 0. Keys not restored: 6.',
    );
    rig.live = keys.slice(0, 64);
    delete rig.answers['write-keys'];
    expect(await rig.perform(RESTORE, true)).toContain('Keys written: 70.');
  });
});
