import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createConsulSet } from '../../../world/testing/consulSet';
import { TestCluster } from '../../../world/testing/TestCluster';
import { decodeState } from '../raft/decodeState';
import { encodeState } from '../raft/encodeState';
import { EMPTY_STATE, StateData } from '../raft/StateData';

const TOKEN = '11111111-2222-3333-4444-555555555555';
const INDEXES = { createIndex: 3, modifyIndex: 70_000 };

describe('state.bin', () => {
  it('is msgpack, and keeps every simulated record', () => {
    const state: StateData = {
      kv: new Map([
        ['binär/', { value: '/wCA', flags: 2 ** 40, ...INDEXES }],
        ['empty', { value: '', flags: 0, ...INDEXES }],
      ]),
      kvIndex: 9,
      nodes: new Map([
        ['n', { id: 'i', address: '10.0.0.1', health: 'critical', ...INDEXES }],
      ]),
      catalogIndex: 8,
      managementTokens: new Set([TOKEN]),
      aclIndex: 7,
      autopilot: { cleanupDeadServers: true, minQuorum: 2, ...INDEXES },
    };
    const bytes = encodeState(state);
    expect(bytes.toString('latin1', 0, 12)).toBe('\x81\xa9LastIndex\x09');
    expect(decodeState(bytes)).toEqual(state);
  });

  it('passes on records that are not simulated', () => {
    const role = Buffer.from('\x17\x81\xa2ID\xa1r', 'latin1');
    const bytes = Buffer.concat([encodeState(EMPTY_STATE), role]);
    expect(encodeState(decodeState(bytes))).toEqual(bytes);
  });
});

describe('/v1/snapshot', () => {
  it('restores a snapshot with the earlier JSON state', async () => {
    const cluster = new TestCluster(1).settled();
    const snapshot = readFileSync(
      join(__dirname, '__fixtures__/json-state.tgz'),
    );
    const restore = 'cat > /tmp/s && consul snapshot restore /tmp/s';
    await cluster.run('consul-0', ['sh', '-c', restore], snapshot);
    cluster.advance(1);
    const { text } = await cluster.request('consul-1', '/v1/kv/old?raw');
    expect(text).toBe('from JSON');
  });

  it.each(['', '?stale'])('requires a management token%s', async query => {
    const cluster = new TestCluster(1, { world: false });
    createConsulSet(cluster, 'vault', { token: TOKEN });
    cluster.advance(90);
    const get = (headers = {}) =>
      cluster.request('vault-0', `/v1/snapshot${query}`, { headers });
    expect((await get()).status).toBe(403);
    expect(await get({ 'X-Consul-Token': TOKEN })).toMatchObject({
      status: 200,
      headers: { 'X-Consul-Index': expect.stringMatching(/^\d+$/) },
    });
  });
});
