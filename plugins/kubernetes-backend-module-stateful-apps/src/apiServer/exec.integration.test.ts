import { once } from 'node:events';
import { createServer } from 'node:net';
import { execCommand } from './exec';

it('starts no command for a caller that has already left', async () => {
  const onConnection = jest.fn(socket => socket.destroy());
  const server = createServer(onConnection).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  const reason = new Error('The caller has left.');
  const error = await execCommand(
    { url, headers: {} },
    {
      cluster: { name: 'one', url },
      segments: ['api', 'v1', 'namespaces', 'course', 'pods', 'consul-0'],
      container: 'consul',
      command: ['true'],
      maxBytes: 1024,
      signal: AbortSignal.abort(reason),
    },
  ).catch(it => it);
  server.close();
  expect(onConnection).not.toHaveBeenCalled();
  expect(error).toMatchObject({ reason: 'unreachable' });
});
