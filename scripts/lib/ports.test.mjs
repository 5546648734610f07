import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { checkPorts, freePort } from './ports.mjs';

for (const [where, host] of [
  ['on loopback', '127.0.0.1'],
  ['on every address', undefined],
]) {
  test(`a port that is taken ${where} is refused with a command that takes none of these`, async () => {
    const server = createServer().listen(0, host);
    await once(server, 'listening');
    const { port } = server.address();
    const free = await freePort();
    const ports = { '--port': free, '--backend-port': port };
    const [one, other] = [free + 1000, port + 1000];
    const others = `npm start -- --port ${one} --backend-port ${other}`;
    try {
      await assert.rejects(checkPorts('npm start --', ports), {
        name: 'Problem',
        message: new RegExp(
          `^Port ${port} is already in use.* "${others}"\\.$`,
        ),
      });
    } finally {
      server.close();
    }
  });
}

test('a free port is found and passes', async () => {
  await checkPorts('npm start --', { '--port': await freePort() });
});
