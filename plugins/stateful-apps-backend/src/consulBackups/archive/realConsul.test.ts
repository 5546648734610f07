import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { digestSnapshot, readKeys } from './contents';
import { inspectSnapshot } from './inspectSnapshot';

/** From `consul snapshot save` on a throwaway server with made-up tokens and without Connect. */
const snapshot = () =>
  createReadStream(join(__dirname, '__fixtures__/consul-1.14.11.tgz'));

describe('a snapshot of Consul 1.14.11', () => {
  it('has the counts that `consul snapshot inspect` prints', async () => {
    const { counts, ...summary } = await inspectSnapshot(snapshot());
    expect(summary).toMatchObject({
      index: 33,
      term: 2,
      stateBytes: 9826,
      version: '1.14.11',
      datacenter: 'dc1',
    });
    expect(summary.edition).toBeUndefined();
    expect(counts).toEqual({
      ...{ nodes: 2, services: 2, checks: 1 },
      ...{ keys: 7, tombstones: 1, sessions: 2, configEntries: 4 },
      ...{ tokens: 4, policies: 3, roles: 1, authMethods: 1, bindingRules: 1 },
      ...{ autopilot: 1, federationStates: 1, systemMetadata: 1 },
      ...{ indexes: 25, chunkingState: 1 },
    });
  });

  it('yields every key as it was written, and no deleted key', async () => {
    const keys = [];
    for await (const it of readKeys(snapshot(), { prefix: 'app/' })) {
      keys.push([it.key, it.value, String(it.flags)]);
    }
    const allBytes = Buffer.from(Array.from({ length: 256 }, (_, at) => at));
    expect(keys).toEqual([
      ['app/binary', allBytes, '18446744073709551615'],
      ['app/empty', Buffer.alloc(0), '0'],
      ['app/folder/', Buffer.alloc(0), '0'],
      ['app/grüße-🔑', Buffer.from('hallo'), '0'],
      ['app/null', Buffer.alloc(0), '0'],
    ]);
  });

  it('names config entries, tombstones, nodes and expiring tokens', async () => {
    const { records, tombstones, nodes } = await digestSnapshot(snapshot());
    expect([...records.configEntries.keys()]).toEqual([
      'mesh/mesh',
      'proxy-defaults/global',
      'service-defaults/web',
      'service-resolver/web',
    ]);
    expect([...tombstones]).toEqual([['app/deleted', 18]]);
    expect(nodes).toMatchObject([
      { name: 'external', address: '192.0.2.1', isServer: false },
      { name: 'server-0', address: '127.0.0.1', isServer: true },
    ]);
    const expiring = [...records.tokens].filter(([, it]) => it.isEphemeral);
    expect(expiring.map(([id]) => id)).toEqual([
      '00000000-2222-2222-2222-000000000003',
    ]);
  });
});
