import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { checkPorts } from '../lib/ports.mjs';
import { waitForAnswer } from '../lib/waitForAnswer.mjs';
import { findListeners } from '../testing/findListeners.mjs';
import { npmStart } from '../testing/npmStart.mjs';

const PATIENCE = { timeout: 120_000 };
const APPS = [
  'archive/uploads',
  'archive/wiki',
  'course/consul',
  'course/consul-persistent',
  'course/web',
];

let started;

before(async () => {
  started = await npmStart();
});

after(() => started?.end());

/** Signs in as a guest; answers how the API is asked. */
async function signIn(backendUrl, signal) {
  // It starts again with each change of the code, as while somebody edits.
  await waitForAnswer(`${backendUrl}/.backstage/health/v1/readiness`, signal);
  const response = await fetch(`${backendUrl}/api/auth/guest/refresh`, {
    method: 'POST',
    headers: { 'X-Requested-With': 'XMLHttpRequest' },
  });
  const { backstageIdentity } = await response.json();
  const headers = { authorization: `Bearer ${backstageIdentity.token}` };
  return async path => {
    const answer = await fetch(`${backendUrl}/api/stateful-apps${path}`, {
      headers,
    });
    return answer.json();
  };
}

/** The ids of all apps, once there are as many as the practice cluster has. */
async function listApps(ask, signal) {
  let apps = [];
  while (apps.length < APPS.length) {
    await sleep(250, undefined, { signal });
    const { items } = await ask('/apps');
    apps = items.map(({ id }) => id).sort();
  }
  return apps;
}

function expectNoInstallation(t, { seconds, lines }) {
  t.diagnostic(`ready after ${seconds.toFixed(1)} s`);
  assert.doesNotMatch(lines.join('\n'), /\] (installing|fetching) /);
}

test('npm start installs nothing a second time', t => {
  expectNoInstallation(t, started);
});

test('npm start says where the app is, and it is there', async () => {
  assert.equal(started.appUrl, `http://localhost:${started.port}`);
  const response = await fetch(started.appUrl);
  const [, title] = /<title>([^<]*)</.exec(await response.text()) ?? [];
  assert.equal(title?.trim(), 'Stateful Apps');
});

test(
  'npm start says where the backend is, which knows the apps of the practice cluster',
  PATIENCE,
  async ({ signal }) => {
    const { backendUrl, backendPort } = started;
    assert.equal(backendUrl, `http://localhost:${backendPort}`);
    const ask = await signIn(backendUrl, signal);
    assert.deepEqual(
      await listApps(ask, signal),
      APPS.map(it => `practice/${it}`),
    );
  },
);

test('npm start has Protected apps', PATIENCE, async ({ signal }) => {
  const ask = await signIn(started.backendUrl, signal);
  let items = [];
  while (items.length < 3) {
    await sleep(250, undefined, { signal });
    ({ items } = await ask('/apps?protection=protected'));
  }
  assert.deepEqual(items.map(({ id }) => id).sort(), [
    'practice/archive/wiki',
    'practice/course/consul-persistent',
    'practice/course/web',
  ]);
});

test(
  'npm start tests the restore of its scheduled apps',
  { timeout: 300_000 },
  async ({ signal }) => {
    const ask = await signIn(started.backendUrl, signal);
    const stateOf = async name =>
      (await ask(`/apps/practice/course/${name}`)).protection?.test?.state;
    let states = [];
    while (states.length === 0 || states.some(it => !it || it === 'never')) {
      await sleep(1000, undefined, { signal });
      states = await Promise.all(['consul-persistent', 'web'].map(stateOf));
    }
    assert.deepEqual(states, ['passed', 'readable']);
  },
);

test('npm start prints the kubeconfig and the tutorial, and no routine log', () => {
  const output = stripVTControlCharacters(started.lines.join('\n'));
  const [, summary] = output.split(/^ready: /m);
  assert.ok(summary.includes(join(started.folder, 'practice.kubeconfig')));
  assert.ok(summary.includes(`${started.appUrl}/tutorial`));
  assert.doesNotMatch(output, /^backend .* info |^app +<i>/m);
});

test(
  'npm start listens on loopback only',
  { skip: process.platform !== 'linux' && 'only Linux tells who listens' },
  () => {
    const listeners = findListeners(started.processes());
    const ports = listeners.map(listener => listener.port);
    assert.ok(ports.includes(started.port));
    assert.ok(ports.includes(started.backendPort));
    assert.deepEqual(
      listeners.filter(({ loopback }) => !loopback),
      [],
    );
  },
);

test('npm start keeps its database in files', () => {
  const file = join(started.folder, 'practice-database', 'catalog.sqlite');
  assert.equal(readFileSync(file).toString('latin1', 0, 13), 'SQLite format');
});

test('npm start with a kubeconfig shows the apps of its cluster, and nothing can be written', async t => {
  const kubeconfig = join(started.folder, 'practice.kubeconfig');
  const reader = await npmStart(`--kubeconfig=${kubeconfig}`);
  t.after(reader.end);
  expectNoInstallation(t, reader);
  const signal = AbortSignal.timeout(PATIENCE.timeout);
  const ask = await signIn(reader.backendUrl, signal);
  // Its cluster has the name of the kubeconfig's context.
  const apps = await listApps(ask, signal);
  assert.deepEqual(
    apps,
    APPS.map(it => `practice-cluster/${it}`),
  );
  const { clusters, message } = await ask('/create/options');
  assert.deepEqual(clusters, []);
  assert.match(message, /^Creating apps is disabled/);
  const { off } = await ask(`/apps/${apps[0]}/repairs`);
  assert.match(off, /^Repairs are disabled/);
  await reader.interrupt();
});

test('Ctrl-C ends all that npm start has started', PATIENCE, async () => {
  const { port, backendPort } = started;
  await started.interrupt();
  assert.deepEqual(started.processes(), []);
  await checkPorts('npm start --', {
    '--port': port,
    '--backend-port': backendPort,
  });
});
