import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { keyRecord } from '../../__testUtils__/snapshots';
import { ScriptedRestore } from './__testUtils__/ScriptedRestore';

const CHECK = { type: 'check-restore' };

/** A backup of 4 MiB that compresses well. Only the last server is short of space. */
function restoreWith(freeMiB: number) {
  const restore = new ScriptedRestore(
    [keyRecord('large', Buffer.alloc(4 * 1024 ** 2))],
    [],
  );
  restore.answers = {
    'read-restore-facts': () => ({}),
    'read-disk': (_, { pod }) =>
      `/dev/sda 204800 1 ${(pod.endsWith('-2') ? freeMiB : 100) * 1024} 50% /data`,
  };
  return restore;
}

describe('the disk space for a restore', () => {
  it('must be free in the data directory of every server', async () => {
    expect(await restoreWith(5).perform(CHECK)).toContain('can accept it');
    await expect(restoreWith(3).perform(CHECK)).rejects.toThrow(
      /needs 5 MiB, but only 3 MiB is free in the data directory of \S+-2\..*Expand the volume/,
    );
  });

  it('is checked again just before the backup is sent', async () => {
    const restore = restoreWith(3);
    await expect(restore.restore()).rejects.toMatchObject({
      name: 'ActionUndoneError',
      message: expect.stringContaining('only 3 MiB is free'),
    });
    expect(restore.live).not.toBe(restore.backup);
  });

  it('is not required of a server that is down', async () => {
    const restore = restoreWith(3);
    restore.answers['read-disk'] = () => {
      throw new GatewayError('unreachable', 'The node is down.');
    };
    expect(await restore.perform(CHECK)).toContain('can accept it');
  });
});
