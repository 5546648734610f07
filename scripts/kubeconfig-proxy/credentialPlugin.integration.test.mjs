import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { loadContexts } from './loadContexts.mjs';
import { startProxy } from './startProxy.mjs';

/** Each run gives another token. */
const login = (more = '') => `echo '{"status":{"token":"'$$'"${more}}}'`;

/** A proxy whose plugin lies beside the kubeconfig, before an API server that answers with the token. */
async function start(t, script) {
  const folder = mkdtempSync(join(tmpdir(), 'credential-plugin-'));
  const asked = [];
  const apiServer = createServer(({ url, headers }, response) => {
    asked.push(url);
    response.statusCode = url.endsWith('refused') ? 401 : 200;
    response.end(headers.authorization);
  }).listen(0, '127.0.0.1');
  await once(apiServer, 'listening');
  const server = `http://127.0.0.1:${apiServer.address().port}`;
  const exec = { command: './login', args: ['--client-secret=planted'] };
  writeFileSync(join(folder, 'login'), `#!/bin/sh\n${script}`, { mode: 0o700 });
  writeFileSync(
    join(folder, 'config'),
    JSON.stringify({
      clusters: [{ name: 'c', cluster: { server } }],
      users: [{ name: 'u', user: { exec } }],
      contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
    }),
  );
  const [context] = loadContexts(join(folder, 'config'), assert.fail);
  const proxy = await startProxy(context, { read: 'read', probe: 'probe' });
  t.after(() => {
    proxy.close();
    apiServer.close();
    rmSync(folder, { recursive: true });
  });
  const ask = async (query = '', init = {}) => {
    const response = await fetch(`${proxy.url}/api/v1/pods${query}`, {
      headers: { authorization: 'Bearer read' },
      ...init,
    });
    return response.text();
  };
  return { ask, asked, folder };
}

test('a plugin runs once for all, and again when its token is refused', async t => {
  const { ask } = await start(t, login());
  const [first, second] = await Promise.all([ask(), ask()]);
  assert.match(first, /^Bearer \d+$/);
  assert.deepEqual([second, await ask('?refused')], [first, first]);
  assert.notEqual(await ask(), first);
});

test('a plugin runs again when its token has expired', async t => {
  const expired = ',"expirationTimestamp":"2020-01-01T00:00:00Z"';
  const { ask } = await start(t, login(expired));
  assert.notEqual(await ask(), await ask());
});

test('a watch that is given up during a login is not opened', async t => {
  const { ask, asked, folder } = await start(t, `cat "$0.done"; ${login()}`);
  const done = join(folder, 'login.done');
  execFileSync('mkfifo', [done]);
  const stop = new AbortController();
  const watch = ask('?watch=1', { signal: stop.signal });
  const pipe = await open(done, 'w');
  stop.abort();
  await assert.rejects(watch);
  // The proxy refuses this by itself, and has heard of the abort by then.
  await ask('', { method: 'DELETE' });
  await pipe.close();
  await ask();
  assert.deepEqual(asked, ['/api/v1/pods']);
});

test('a plugin that fails is named, without its arguments and what it printed', async t => {
  for (const script of ['exit 3', 'echo planted', 'read code']) {
    const { ask } = await start(t, script);
    const answer = await ask();
    assert.match(answer, /Cannot get a credential for .*: \.\/login /);
    assert.doesNotMatch(answer, /planted/);
  }
});
