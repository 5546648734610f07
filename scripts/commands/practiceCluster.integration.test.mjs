import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { parse } from 'yaml';
import { root } from '../lib/paths.mjs';
import { makeFail } from '../practice/makeFail.mjs';

const EXPORT = /^export KUBECONFIG=(.+)$/;

/** What a person would copy into a terminal, once it is printed. */
function printedKubeconfig(command) {
  return new Promise((resolve, reject) => {
    createInterface({ input: command.stdout }).on('line', line => {
      const [, file] = EXPORT.exec(line) ?? [];
      if (file) resolve(file);
    });
    command.on('error', reject);
    command.on('close', code =>
      reject(new Error(`It ended with exit code ${code}.`)),
    );
  });
}

test('npm run practice-cluster prints the kubeconfig that leads to its cluster, and changes its nodes', async t => {
  const command = spawn('npm', ['run', 'practice-cluster'], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
  });
  t.after(async () => {
    // One that has ended already will not say so again.
    if (command.exitCode !== null) return;
    const closed = once(command, 'close');
    // As a terminal does: npm's shell would keep the signal to itself.
    process.kill(-command.pid, 'SIGINT');
    await closed;
  });
  const kubeconfig = await printedKubeconfig(command);
  const { clusters, users } = parse(readFileSync(kubeconfig, 'utf8'));
  const response = await fetch(
    `${clusters[0].cluster.server}/apis/apps/v1/namespaces/course/statefulsets`,
    { headers: { authorization: `Bearer ${users[0].user.token}` } },
  );
  const { items } = await response.json();
  assert.ok(items.some(({ metadata }) => metadata.name === 'consul'));

  const { port } = new URL(clusters[0].cluster.server);
  const fail = line => makeFail([...line.split(' '), '--port', port]);
  await fail('node add node-4');
  await assert.rejects(fail('node add node-100'), /Cannot add node-100/);
  await assert.rejects(fail('node stop node-9'), /no such node.*node-4/);
});
