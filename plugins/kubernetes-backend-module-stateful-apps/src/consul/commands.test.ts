import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Readable } from 'node:stream';
import { ConsulRequest } from './api';
import { runConsulCommand } from './commands';

/** Answers as a server does that says the same to everything. */
function serverThatSays(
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

describe('runConsulCommand', () => {
  it('names the rights that the token lacks', async () => {
    const rights = ['operator:write', 'key:write', 'node:write'] as const;
    const answers = [{ Allow: false }, { Allow: true }, { Allow: false }];
    const { ask, asked } = serverThatSays(JSON.stringify(answers));
    expect(
      await runConsulCommand(ask, { command: 'check-rights', rights }),
    ).toEqual({
      exitCode: 1,
      stdout: '',
      stderr: 'lacks operator:write, node:write',
    });
    expect(JSON.parse(asked[0].body as string)).toEqual([
      { Resource: 'operator', Access: 'write', Segment: '' },
      { Resource: 'key', Access: 'write', Segment: 'stateful-apps/repair' },
      { Resource: 'node', Access: 'write', Segment: '' },
    ]);
  });

  it('counts no keys where ours is among them', async () => {
    const { ask, asked } = serverThatSays('[{"Value":"mine"}]');
    const counted = await runConsulCommand(ask, { command: 'count-keys' });
    expect(counted).toEqual({ exitCode: 0, stdout: 'marked', stderr: '' });
    expect(asked).toHaveLength(1);
  });

  it('tells that there are none', async () => {
    const { ask } = serverThatSays('', 404, { 'x-consul-index': '7' });
    const counted = await runConsulCommand(ask, { command: 'count-keys' });
    expect(counted).toEqual({ exitCode: 0, stdout: '0', stderr: '' });
  });

  it('takes a failure for no cluster without keys', async () => {
    const { ask } = serverThatSays('No cluster leader', 500);
    const counted = await runConsulCommand(ask, { command: 'count-keys' });
    expect(counted).toMatchObject({ exitCode: 1, stdout: '' });
  });

  it.each(['remove-peer', 'transfer-leader'] as const)(
    'passes on why Consul refuses %s',
    async command => {
      const { ask, asked } = serverThatSays('Permission denied', 403);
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
  ])(
    'says that nobody knows whether it was done where the connection breaks (%j)',
    async command => {
      const node = { ID: 'a-b', Node: 'consul-1', ModifyIndex: 7 };
      const { ask } = serverThatSays(JSON.stringify([node]));
      const api: typeof ask = (request, take) =>
        request.method ? breakOff() : ask(request, take);
      await expect(runConsulCommand(api, command)).rejects.toThrow(
        /broke off\. Whether it was done .* is not known/,
      );
    },
  );

  it('says so of no question', async () => {
    await expect(
      runConsulCommand(breakOff, { command: 'read-marker', value: 'mine' }),
    ).rejects.toThrow(/^It broke off\.$/);
  });

  it('reads its key from the leader and from the server itself', async () => {
    const { ask, asked } = serverThatSays('mine');
    const read = (value: string) =>
      runConsulCommand(ask, { command: 'read-marker', value });
    expect((await read('mine')).exitCode).toBe(0);
    expect(asked.map(({ query }) => Object.keys(query!))).toEqual([
      ['raw', 'consistent'],
      ['raw', 'stale'],
    ]);
    expect((await read('other')).exitCode).toBe(1);
  });

  it('has a key of its own for what was restored', async () => {
    const { ask, asked } = serverThatSays('mine');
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
