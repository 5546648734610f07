import { Readable } from 'node:stream';
import { ConsulApi } from './api';
import { digestRecords } from './digests';

interface Answer {
  status?: number;
  body?: unknown;
  isFiltered?: boolean;
}

const NODE = { ID: 'a-b', Node: 'consul-0', CreateIndex: 4, ModifyIndex: 9 };

/** A server without ACLs that returns these responses, by path below `/v1`. */
function serverWith(answers: Record<string, Answer>): ConsulApi {
  const all: Record<string, Answer> = {
    'catalog/nodes': { body: [NODE] },
    'catalog/services': { body: { consul: [], web: ['a', 'b'] } },
    'kv/': { body: [{ Key: 'a', Value: 'secret' }] },
    ...answers,
  };
  return async ({ path }, take) => {
    const {
      status = 200,
      body,
      isFiltered,
    } = all[path.join('/')] ?? { status: 401, body: 'ACL support disabled' };
    const headers: Record<string, string> = { 'x-consul-index': '17' };
    if (isFiltered) headers['x-consul-results-filtered-by-acls'] = 'true';
    const response = Readable.from([Buffer.from(JSON.stringify(body))]);
    return take(
      Object.assign(response, { statusCode: status, headers }) as never,
    );
  };
}

async function linesOf(answers: Record<string, Answer> = {}) {
  const { exitCode, stdout } = await digestRecords(serverWith(answers));
  expect(exitCode).toBe(0);
  return stdout.split('\n');
}

describe('digestRecords', () => {
  it('prints an index and a digest per kind, and no content', async () => {
    expect(await linesOf()).toEqual([
      expect.stringMatching(/^nodes: 17 [0-9a-f]{64}$/),
      expect.stringMatching(/^services: 17 [0-9a-f]{64}$/),
      expect.stringMatching(/^keys and values: 17 [0-9a-f]{64}$/),
    ]);
  });

  it('gives the same digest regardless of record order and Raft indexes', async () => {
    const other = { Node: 'consul-1', ID: 'c-d' };
    const [nodes, services] = await linesOf({
      'catalog/nodes': { body: [NODE, other] },
    });
    const again = await linesOf({
      'catalog/nodes': { body: [other, { ...NODE, ModifyIndex: 12 }] },
      'catalog/services': { body: { web: ['b', 'a'], consul: [] } },
    });
    expect(again.slice(0, 2)).toEqual([nodes, services]);
  });

  it.each<[string, Answer]>([
    ['catalog/nodes', { body: [{ ...NODE, Address: '10.0.0.9' }] }],
    ['catalog/services', { body: { consul: [], web: ['a'] } }],
  ])('gives another digest if a record differs: %s', async (path, answer) => {
    expect(await linesOf({ [path]: answer })).not.toEqual(await linesOf());
  });

  it('does not fail if enable_key_list_policy keeps the token from listing keys', async () => {
    const body =
      "Permission denied: token with AccessorID 'a' lacks permission 'key:list' ";
    expect(await linesOf({ 'kv/': { status: 403, body } })).toEqual(
      await linesOf({ 'kv/': { body: [], isFiltered: true } }),
    );
  });

  it('prints no digest for a kind that ACLs filter', async () => {
    const lines = await linesOf({
      'catalog/services': { body: {}, isFiltered: true },
      'acl/tokens': { status: 403, body: 'Permission denied' },
      'acl/roles': { body: [] },
      'kv/': { body: [], isFiltered: true },
    });
    expect(lines.slice(1)).toEqual([
      'services:',
      'ACL tokens:',
      expect.stringMatching(/^ACL roles: 17 /),
      'keys and values:',
    ]);
  });

  it.each<[string, Answer, string]>([
    ['catalog/nodes', { status: 500, body: 'No cluster leader' }, 'No cluster'],
  ])('fails if %s returns an error', async (path, answer, words) => {
    expect(await digestRecords(serverWith({ [path]: answer }))).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining(words),
    });
  });
});
