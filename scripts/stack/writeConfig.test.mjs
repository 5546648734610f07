import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { parse } from 'yaml';
import { writeConfig } from './writeConfig.mjs';

const folder = mkdtempSync(join(tmpdir(), 'write-config-'));
after(() => rmSync(folder, { recursive: true, force: true }));

test('asks kubelets only where a cluster says so, and keeps tokens to its owner', () => {
  const file = join(folder, 'app-config.yaml');
  const cluster = {
    url: 'http://127.0.0.1:1',
    readToken: 'r',
    probeToken: 'p',
  };
  writeConfig(file, {
    appPort: 1,
    backendPort: 2,
    databaseFolder: folder,
    clusters: [
      { ...cluster, name: 'practice', kubeletStats: true },
      { ...cluster, name: 'of-a-kubeconfig' },
    ],
  });
  const { statefulApps } = parse(readFileSync(file, 'utf8'));
  assert.deepEqual(
    statefulApps.clusters.map(({ name, usage }) => [name, usage.kubeletStats]),
    [
      ['practice', true],
      ['of-a-kubeconfig', false],
    ],
  );
  assert.equal(statSync(file).mode & 0o777, 0o600);
});

test('lets apps be created only where a cluster says so', () => {
  const file = join(folder, 'app-config.yaml');
  const write = (...clusters) => {
    writeConfig(file, {
      appPort: 1,
      backendPort: 2,
      databaseFolder: folder,
      clusters,
    });
    return parse(readFileSync(file, 'utf8')).statefulApps.create;
  };
  const ofKubeconfig = { name: 'of-a-kubeconfig', url: 'http://127.0.0.1:1' };
  assert.deepEqual(write(ofKubeconfig), { enabled: false, clusters: [] });
  const create = { token: 'c', namespaces: ['course', 'lab'] };
  assert.deepEqual(
    write(ofKubeconfig, { ...ofKubeconfig, name: 'practice', create }),
    {
      enabled: true,
      clusters: [
        {
          name: 'practice',
          namespaces: ['course', 'lab'],
          createNamespaces: true,
          serviceAccountToken: 'c',
        },
      ],
    },
  );
});

test('lets apps be repaired only where a cluster says so', () => {
  const file = join(folder, 'app-config.yaml');
  const write = (...clusters) => {
    writeConfig(file, {
      appPort: 1,
      backendPort: 2,
      databaseFolder: folder,
      clusters,
    });
    return parse(readFileSync(file, 'utf8')).statefulApps.repair;
  };
  const cluster = { name: 'practice', url: 'http://127.0.0.1:1' };
  assert.equal(write(cluster).enabled, false);
  const repair = { token: 'r', namespaces: ['course'] };
  const { enabled, backupKey, clusters } = write({ ...cluster, repair });
  assert.equal(enabled, true);
  assert.ok(backupKey.length >= 32);
  assert.deepEqual(clusters, [
    { name: 'practice', namespaces: ['course'], serviceAccountToken: 'r' },
  ]);
});

test('enables backups only for clusters with a backup token', () => {
  const file = join(folder, 'app-config.yaml');
  const write = (...clusters) => {
    writeConfig(file, {
      appPort: 1,
      backendPort: 2,
      databaseFolder: folder,
      clusters,
    });
    return parse(readFileSync(file, 'utf8')).statefulApps.backups;
  };
  const cluster = { name: 'practice', url: 'http://127.0.0.1:1' };
  assert.deepEqual(write(cluster), { enabled: false });
  const backup = { token: 'b', namespaces: ['lab'], key: 'k', directory: 'd' };
  assert.deepEqual(write({ ...cluster, backup }), {
    enabled: true,
    keys: ['k'],
    schedule: 'off',
    store: { type: 'local', directory: 'd', copyLocation: 'remote' },
    clusters: [
      { name: 'practice', namespaces: ['lab'], serviceAccountToken: 'b' },
    ],
  });
});
