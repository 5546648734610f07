import { GatewayError, WEAK_TOKEN } from '@stateful-apps/backstage-plugin-node';
import { Readable } from 'node:stream';
import { runConsulCommand } from '../../__testUtils__/commands';
import { ConsulRequest } from '../../consul/api';

/** A Consul API that returns the same response to every request. */
function serverReturning(
  body: string,
  statusCode = 200,
  headers: Record<string, string> = {},
) {
  const asked: ConsulRequest[] = [];
  const ask: Parameters<typeof runConsulCommand>[0] = async (request, take) => {
    asked.push(request);
    const response = Readable.from([Buffer.from(body)]);
    return take(Object.assign(response, { statusCode, headers }) as never);
  };
  return { ask, asked };
}

async function breakOff(): Promise<never> {
  throw new GatewayError('unreachable', 'It broke off.');
}

describe("commands through Consul's API", () => {
  it('names the ACL permissions that the token lacks', async () => {
    const rights = ['operator:write', 'key:write', 'node:write'] as const;
    const answers = [{ Allow: false }, { Allow: true }, { Allow: false }];
    const { ask, asked } = serverReturning(JSON.stringify(answers));
    expect(
      await runConsulCommand(ask, { command: 'check-rights', rights }),
    ).toEqual({
      exitCode: WEAK_TOKEN,
      stdout: 'operator:write,node:write',
      stderr: 'lacks operator:write, node:write',
    });
    expect(JSON.parse(asked[0].body as string)).toEqual([
      { Resource: 'operator', Access: 'write', Segment: '' },
      { Resource: 'key', Access: 'write', Segment: 'stateful-apps/repair' },
      { Resource: 'node', Access: 'write', Segment: '' },
    ]);
  });

  it('skips counting keys if the restore marker exists', async () => {
    const { ask, asked } = serverReturning('[{"Value":"mine"}]');
    const counted = await runConsulCommand(ask, { command: 'count-keys' });
    expect(counted).toEqual({ exitCode: 0, stdout: 'marked', stderr: '' });
    expect(asked).toHaveLength(1);
  });

  it('counts zero keys in an empty store', async () => {
    const { ask } = serverReturning('', 404, { 'x-consul-index': '7' });
    const counted = await runConsulCommand(ask, { command: 'count-keys' });
    expect(counted).toEqual({ exitCode: 0, stdout: '0', stderr: '' });
  });

  it('does not mistake a failure for an empty store', async () => {
    const { ask } = serverReturning('No cluster leader', 500);
    const counted = await runConsulCommand(ask, { command: 'count-keys' });
    expect(counted).toMatchObject({ exitCode: 1, stdout: '' });
  });

  it.each(['remove-peer', 'transfer-leader'] as const)(
    'passes on why Consul refuses %s',
    async command => {
      const { ask, asked } = serverReturning('Permission denied', 403);
      expect(await runConsulCommand(ask, { command, nodeId: 'a-b' })).toEqual({
        ...{ exitCode: 1, stdout: '', stderr: 'Permission denied' },
      });
      expect(asked[0].query).toEqual({ id: 'a-b' });
    },
  );

  it.each<Parameters<typeof runConsulCommand>[1]>([
    { command: 'write-marker', value: 'mine' },
    { command: 'delete-marker' },
    { command: 'remove-peer', nodeId: 'a-b' },
    { command: 'transfer-leader', nodeId: 'a-b' },
    { command: 'force-leave', member: 'consul-1' },
    { command: 'delete-node', nodeId: 'a-b' },
    { command: 'destroy-sessions', sessionIds: ['a-b'] },
    {
      command: 'deregister-services',
      services: [{ node: 'n', serviceId: 's' }],
    },
  ])(
    'reports an unknown outcome if the connection breaks during a write (%j)',
    async command => {
      const node = { ID: 'a-b', Node: 'consul-1', ModifyIndex: 7 };
      const { ask } = serverReturning(JSON.stringify([node]));
      const api: typeof ask = (request, take) =>
        request.method ? breakOff() : ask(request, take);
      await expect(runConsulCommand(api, command)).rejects.toThrow(
        /broke off\. The change may still have been applied/,
      );
    },
  );

  it('does not report an unknown outcome for a read', async () => {
    await expect(
      runConsulCommand(breakOff, { command: 'read-marker', value: 'mine' }),
    ).rejects.toThrow(/^It broke off\.$/);
  });

  it('reads the marker from the leader and from the server itself', async () => {
    const { ask, asked } = serverReturning('mine');
    const read = (value: string) =>
      runConsulCommand(ask, { command: 'read-marker', value });
    expect((await read('mine')).exitCode).toBe(0);
    expect(asked.map(({ query }) => Object.keys(query!))).toEqual([
      ['raw', 'consistent'],
      ['raw', 'stale'],
    ]);
    expect((await read('other')).exitCode).toBe(1);
  });

  it('sends a transaction again without the keys that have changed', async () => {
    const Errors = [{ OpIndex: 1, What: 'failed to delete, index is stale' }];
    const first = serverReturning(JSON.stringify({ Errors }), 409);
    const second = serverReturning('{}');
    const { stdout } = await runConsulCommand(
      (...call) => (first.asked.length > 0 ? second : first).ask(...call),
      {
        command: 'write-keys',
        keys: [{ key: 'a', value: '', flags: '0' }],
        deletes: ['locked', 'z'],
        indexes: [0, 4, 5],
      },
    );
    expect(stdout).toBe('[1]');
    expect(JSON.parse(second.asked[0].body as string)).toMatchObject([
      { KV: { Verb: 'cas', Key: 'a', Index: 0 } },
      { KV: { Verb: 'delete-cas', Key: 'z', Index: 5 } },
    ]);
  });

  it('does not take a denied key for a changed one', async () => {
    const Errors = [{ OpIndex: 0, What: 'Permission denied' }];
    const { ask } = serverReturning(JSON.stringify({ Errors }), 409);
    const write = { keys: [], deletes: ['a'], indexes: [1] };
    expect(
      await runConsulCommand(ask, { command: 'write-keys', ...write }),
    ).toMatchObject({ exitCode: 1 });
  });

  it('keeps a session ID out of errors', async () => {
    const { ask } = serverReturning('Session "a-b" is denied', 403);
    expect(
      await runConsulCommand(ask, {
        command: 'destroy-sessions',
        sessionIds: ['a-b'],
      }),
    ).toMatchObject({ stderr: 'Session "<session>" is denied' });
  });

  it('does not report every node as dead if ACLs hide the members', async () => {
    const { ask } = serverReturning('[]');
    const result = await runConsulCommand(ask, { command: 'read-nodes' });
    expect(result.exitCode).toBe(1);
  });

  it('matches agents by node ID', async () => {
    const answers = {
      self: { DebugConfig: {} },
      members: [{ Name: 'shop', Status: 1, Tags: { id: 'new' } }],
      nodes: [{ Node: 'shop', ID: 'old', TaggedAddresses: { lan: 'a' } }],
    };
    const { stdout } = await runConsulCommand(
      (request, take) =>
        serverReturning(JSON.stringify(answers[request.path[1]])).ask(
          request,
          take,
        ),
      { command: 'read-agents' },
    );
    expect(JSON.parse(stdout)).toEqual([
      { name: 'shop', isAlive: false, replacedNodeId: 'old' },
    ]);
  });

  it('uses a separate marker for restores', async () => {
    const { ask, asked } = serverReturning('mine');
    const marker = 'restored';
    for (const command of ['write-marker', 'read-marker'] as const) {
      await runConsulCommand(ask, { command, marker, value: 'mine' });
    }
    await runConsulCommand(ask, { command: 'count-keys' });
    await runConsulCommand(ask, { command: 'delete-marker', marker });
    const keys = asked.map(({ path }) => path.join('/'));
    expect(new Set(keys)).toEqual(new Set(['kv/stateful-apps/restored']));
  });
});
