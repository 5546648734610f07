import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const RUN = fileURLToPath(new URL('./run.js', import.meta.url));

/** Runs `npm start` as package.json has it. `settings` are for Node.js. */
function start({ settings = [], args = [] }) {
  return spawnSync(process.execPath, [...settings, RUN, 'start', ...args], {
    encoding: 'utf8',
  });
}

test('a taken port is one sentence on the screen, and a failure', async t => {
  const server = createServer().listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const { port } = server.address();
  const { status, stderr } = start({ args: [`--port=${port}`] });
  assert.match(
    stderr.trim(),
    new RegExp(`^Port ${port} is already in use\\. .*\\.$`),
  );
  assert.equal(status, 1);
});

test('a Node.js that is far too old is one sentence on the screen, and a failure', () => {
  const pretend =
    "Object.defineProperty(process.versions, 'node', { value: '16.20.2' })";
  const { status, stderr } = start({
    settings: [`--import=data:text/javascript,${encodeURIComponent(pretend)}`],
  });
  assert.equal(
    stderr,
    'Node.js 16.20.2 is too old: install Node.js 26 and try again.\n',
  );
  assert.equal(status, 1);
});
