import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { waitUntilReady } from './waitUntilReady.mjs';

/** A server whose app answers at once, and whose backend gets `onReadiness`. */
async function serve(t, onReadiness) {
  const server = createServer((request, response) =>
    request.url === '/' ? response.end() : onReadiness(response),
  ).listen(0, '127.0.0.1');
  t.after(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  return { appUrl: url, backendUrl: url };
}

test('it waits until the backend is ready, and not only listening', async t => {
  const statuses = [503, 503, 200];
  const urls = await serve(t, response =>
    response.writeHead(statuses.shift()).end(),
  );
  await waitUntilReady(urls, new EventEmitter(), new Promise(() => {}));
  assert.deepEqual(statuses, []);
});

test('a process that stops ends the wait and its requests', async t => {
  const polled = Promise.withResolvers();
  const stopped = Promise.withResolvers();
  const ready = waitUntilReady(
    await serve(t, polled.resolve),
    new EventEmitter(),
    stopped.promise,
  );
  const closed = once(await polled.promise, 'close');
  stopped.reject(new Error('The app stopped'));
  await assert.rejects(ready, /The app stopped/);
  await closed;
});

test('a crash ends the wait, although the process lives', async t => {
  const backend = new EventEmitter();
  const urls = await serve(t, () => backend.emit('crash'));
  await assert.rejects(
    waitUntilReady(urls, backend, new Promise(() => {})),
    /The backend could not start/,
  );
});
