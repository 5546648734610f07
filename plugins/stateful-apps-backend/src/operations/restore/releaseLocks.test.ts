import { keyRecord, sessionRecord } from '../../__testUtils__/snapshots';
import { UnfinishedError } from '../actions/errors';
import { ScriptedRestore } from './__testUtils__/ScriptedRestore';

const RELEASE = { type: 'release-locks' };
const lock = (key, Session) => keyRecord(key, 'x', { Session });
const keeper = sessionRecord('id-keeper', 'keeper');
const backup = [
  sessionRecord('id-ended', 'A'),
  keeper,
  lock('jobs/kept', 'id-keeper'),
  lock('jobs/leader', 'id-ended'),
];

describe('the locks after a restore', () => {
  it('are freed if their holder had ended, and kept otherwise', async () => {
    const rig = new ScriptedRestore(backup, [
      keeper,
      lock('jobs/kept', 'id-keeper'),
    ]);
    await rig.restore();
    const result = await rig.perform(RELEASE);
    expect(rig.commands).toEqual([
      { command: 'destroy-sessions', sessionIds: ['id-ended'] },
    ]);
    expect(result).toContain('Locks freed: 1.');
    expect(rig.report).toContain('Locks freed: 1 (jobs/leader).');
    expect(JSON.stringify(rig.run)).not.toMatch(/id-ended|id-keeper/);
  });

  it('are named if their keys end with the session', async () => {
    const session: any = [3, { ID: 'id', Node: 'shop', Behavior: 'delete' }];
    const all = [session, ...backup, lock('workers/a', 'id')];
    const rig = new ScriptedRestore(all, []);
    await rig.restore();
    await rig.perform(RELEASE);
    expect(rig.report).toContain('behavior "delete": 1 (workers/a).');
  });

  it('are named if a running session had released them', async () => {
    const rig = new ScriptedRestore(backup, [keeper]);
    await rig.restore();
    await expect(rig.perform(RELEASE)).rejects.toThrow(UnfinishedError);
    expect(rig.sent('destroy-sessions')[0].sessionIds).toEqual(['id-ended']);
    expect(rig.report).toContain('them: 1 (jobs/kept (keeper on consul-0))');
  });

  it('are left to an operator if it is unknown who had ended', async () => {
    const rig = new ScriptedRestore(backup, backup);
    await expect(rig.perform(RELEASE)).rejects.toThrow(UnfinishedError);
    expect(rig.commands).toEqual([]);
  });

  it('are left to an operator if Consul refuses', async () => {
    const rig = new ScriptedRestore(backup, []);
    await rig.restore();
    rig.answers['destroy-sessions'] = () => new Error('Permission denied');
    await expect(rig.perform(RELEASE)).rejects.toMatchObject({
      name: 'UnfinishedError',
      message: expect.stringMatching(/may still hold locks: 2.*denied/),
    });
  });
});
