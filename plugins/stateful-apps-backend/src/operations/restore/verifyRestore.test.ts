import { GatewayError, NO_TOKEN } from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { ManualClock } from '../../__testUtils__/ManualClock';
import {
  buildSnapshot,
  keyRecord,
  streamOf,
} from '../../__testUtils__/snapshots';
import { ScriptedRestore } from './__testUtils__/ScriptedRestore';
import { verifyRestore } from './verifyRestore';

/** Verifies a restore into a cluster with ACLs, and returns the notes. */
async function notesAfter(checkRights) {
  const snapshot = await buildSnapshot([keyRecord('a', 'x')]);
  const inputs: any = quorumLostInputs();
  for (const probe of inputs.probes.values()) probe.config = { acl: true };
  const notes = [];
  const result = await verifyRestore({ type: 'verify-restore', backup: 'b' }, {
    run: { ref: inputs.ref, steps: [] },
    inputs: () => inputs,
    clock: new ManualClock(),
    signal: new AbortController().signal,
    note: async text => notes.push(text),
    gateway: { save: () => streamOf(snapshot), run: checkRights },
    restoreSource: {
      repository: { find: async () => ({}), read: () => streamOf(snapshot) },
    },
  } as any);
  expect(result).toContain('The cluster matches the backup. Keys: 1');
  return notes;
}

describe('the check of the repairToken after a restore', () => {
  it.each([0, NO_TOKEN])('is silent on exit code %d', async exitCode => {
    expect(await notesAfter(async () => ({ exitCode }))).toEqual([]);
  });

  it('reports a token that the restore removed', async () => {
    expect(await notesAfter(async () => ({ exitCode: 1 }))).toEqual([
      expect.stringContaining('does not accept the configured `repairToken`'),
    ]);
  });

  it('does not hold up the restore if the token file is unreadable', async () => {
    const notes = await notesAfter(async () => {
      throw new GatewayError('unreadable', 'The file is missing.');
    });
    expect(notes).toEqual([expect.stringContaining('The file is missing.')]);
  });
});

it.each([
  ['stateful-apps/restored', [['stateful-apps/restored']]],
  ['stateful-apps/other', []],
])(
  "deletes only a repair's marker from a backup with the key %s",
  async (key, deletes) => {
    const records = [keyRecord('a', 'x'), keyRecord(key, 'run')];
    const restore = new ScriptedRestore(records, records);
    await restore.perform({ type: 'verify-restore' });
    expect(restore.commands.map(it => it.deletes)).toEqual(deletes);
  },
);
