import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { keyRecord } from '../../__testUtils__/snapshots';
import { ScriptedRestore } from './__testUtils__/ScriptedRestore';

const MIB = 1024 ** 2;

const keys = (count: number, bytes: number) =>
  Array.from({ length: count }, (_, at) =>
    keyRecord(`k/${at}`, Buffer.alloc(bytes)),
  );

/** Only the last server is close to its limit. */
function restoreWith(usedMiB: number, backup = keys(16, MIB / 4), facts = {}) {
  const restore = new ScriptedRestore(backup, []);
  const used = [20, 20, usedMiB];
  restore.answers = {
    'read-restore-facts': () => facts,
    'read-key-limits': () => ({
      valueBytes: MIB / 2,
      transactionBytes: MIB / 2,
    }),
    'check-keys': () => [],
    'read-memory': () => ({
      limitBytes: 200 * MIB,
      usedBytes: used.shift()! * MIB,
    }),
  };
  return restore;
}

const CHECK = { type: 'check-restore' };

describe('the memory for a restore', () => {
  it('must be free on every server', async () => {
    const restore = restoreWith(190);
    await restore.perform(CHECK);
    expect(restore.report).toContain('which its limit allows');
    await expect(restoreWith(195).perform(CHECK)).rejects.toThrow(
      /but \S+-2 uses 195 of 200 MiB\..*limits.memory to 256Mi/,
    );
  });

  it.each([
    [
      'the indexes of many small keys',
      () => restoreWith(190, keys(4000, 1)).perform(CHECK),
    ],
    [
      'temp files on a tmpfs',
      () =>
        restoreWith(190, undefined, { isTempInMemory: true }).perform(CHECK),
    ],
    [
      'the Raft entries of selected keys',
      () => restoreWith(190).perform({ ...CHECK, prefix: 'k/' }),
    ],
  ])('includes %s', async (_, check) => {
    await expect(check()).rejects.toThrow('OOM-killed');
  });

  it('does not keep one key from a server that is almost full', async () => {
    expect(
      await restoreWith(195).perform({ ...CHECK, keys: ['k/1'] }),
    ).toContain('Keys to write: 1');
  });

  it('is reported as not checked if a server is down', async () => {
    const restore = restoreWith(195);
    restore.answers['read-memory'] = () => {
      throw new GatewayError('unreachable', 'Connection refused.');
    };
    await restore.perform(CHECK);
    expect(restore.report).toContain('could not be checked');
  });

  it('is checked again just before the backup is sent', async () => {
    const restore = restoreWith(190);
    await restore.perform(CHECK);
    restore.answers = restoreWith(195).answers;
    await expect(restore.restore()).rejects.toMatchObject({
      name: 'ActionUndoneError',
      message: expect.stringContaining('uses 195 of 200 MiB'),
    });
    expect(restore.live).not.toBe(restore.backup);
  });

  describe('with an accepted risk', () => {
    function check(heapMiB: () => number) {
      const restore = restoreWith(195);
      restore.run.plan.risks = [{ code: 'LowMemory' }];
      restore.answers['read-memory'] = () => ({
        limitBytes: 200 * MIB,
        usedBytes: 195 * MIB,
      });
      restore.answers['read-heap'] = () => heapMiB() * MIB;
      return restore.perform(CHECK);
    }

    it('must still fit beside the heap', async () => {
      await expect(check(() => 194)).rejects.toThrow('(heap: 194 MiB)');
    });

    it('may be freed by a garbage collection', async () => {
      let reads = 0;
      expect(await check(() => (reads++ < 30 ? 194 : 100))).toContain(
        'Consul can accept it',
      );
    });
  });

  it('is not exhausted a second time', async () => {
    const restore = restoreWith(20, []);
    const { now, pods } = restore.inputs;
    restore.live = [keyRecord('stateful-apps/restore-pending', 'run')];
    restore.run.steps.push({ notes: [{ code: 'restore-sent', at: now }] });
    pods[0].containers[0].lastTermination = {
      reason: 'OOMKilled',
      finishedAt: now,
    };
    await expect(restore.perform({ type: 'restore-backup' })).rejects.toThrow(
      'not sent again',
    );
  });
});
