import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { folderAt } from '../install/__testUtils__/fixture.mjs';
import { kubeconfigFiles, loadCurrentContext } from './currentContext.mjs';

function folderWith(t, files) {
  const { path } = folderAt(mkdtempSync(join(tmpdir(), 'kubeconfig-')), files);
  t.after(() => rmSync(path, { recursive: true }));
  return path;
}

test('merges the files of KUBECONFIG as kubectl does, and opens one context', async t => {
  const folder = folderWith(t, {
    first: 'current-context: prod',
    'clusters/config': `current-context: lab
contexts:
  - {name: lab, context: {cluster: lab, user: me}}
  - {name: prod, context: {cluster: prod, user: me}}
clusters:
  - {name: lab, cluster: {server: 'https://127.0.0.1:1'}}
  - {name: prod, cluster: {server: 'https://127.0.0.1:2', certificate-authority: ca.crt}}`,
    'clusters/ca.crt': 'the CA',
    'users/config': `users: [{name: me, user: {tokenFile: token}}]
clusters: [{name: prod, cluster: {server: 'https://127.0.0.1:3'}}]`,
    'users/token': 'the-token\n',
  });
  const KUBECONFIG = ['first', 'gone', '', 'clusters/config', 'users/config'];
  const env = { KUBECONFIG: KUBECONFIG.join(delimiter), INIT_CWD: folder };

  const { name, server, kubeConfig } = loadCurrentContext(kubeconfigFiles(env));

  assert.deepEqual([name, server.port], ['prod', '2']);
  const options = { headers: {} };
  await kubeConfig.applyToHTTPSOptions(options);
  assert.equal(`${options.ca}`, 'the CA');
  assert.equal(options.headers.Authorization, 'Bearer the-token');
});

test('defaults to ~/.kube/config', () => {
  assert.deepEqual(kubeconfigFiles({ KUBECONFIG: '' }), [
    join(homedir(), '.kube', 'config'),
  ]);
});

test('names what is missing', t => {
  const folder = folderWith(t, {
    empty: '',
    broken: '{',
    stale: 'current-context: prod',
  });
  for (const [file, message] of [
    ['empty', /No current context is set in .*use-context/],
    ['broken', /is not a kubeconfig/],
    ['stale', /"prod" or its cluster is not defined/],
    ['gone', /There is no kubeconfig at/],
  ]) {
    const files = kubeconfigFiles({ KUBECONFIG: join(folder, file) });
    assert.throws(() => loadCurrentContext(files), {
      name: 'Problem',
      message,
    });
  }
});
