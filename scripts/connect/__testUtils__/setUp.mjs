import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'yaml';
import { folderAt, json } from '../../install/__testUtils__/fixture.mjs';
import { root } from '../../lib/paths.mjs';

const KUBECTL = join(root, 'scripts/connect/__testUtils__/kubectl.mjs');

const BACKSTAGE = {
  'backstage.json': json({ version: '1.55.0' }),
  'package.json': json({ workspaces: ['packages/*'] }),
  '.gitignore': 'node_modules',
  // create-app leaves this section empty.
  'app-config.yaml': 'kubernetes:\n  # clusterLocatorMethods: see the docs\n',
  'packages/backend/package.json': json({ backstage: { role: 'backend' } }),
  'packages/backend/src/index.ts': 'createStatefulAppsPolicyModule({});\n',
};

/** A small Backstage, and a cluster with some namespaces behind a fake kubectl. */
export function setUp(t, files = {}) {
  const path = realpathSync(mkdtempSync(join(tmpdir(), 'connect test-')));
  t.after(() => rmSync(path, { recursive: true }));
  const home = folderAt(path, {
    'bin/kubectl': `#!/bin/sh\nexec '${process.execPath}' '${KUBECTL}' "$@"\n`,
    'cluster.log': '',
    cluster: json(
      ['shop', 'course', 'monitoring', 'kube-node-lease'].map(name => ({
        kind: 'Namespace',
        metadata: { name },
      })),
    ),
  });
  chmodSync(join(path, 'bin/kubectl'), 0o755);
  const repo = folderAt(join(path, 'repo'), { ...BACKSTAGE, ...files });
  const objects = () => JSON.parse(home.read('cluster'));
  return {
    repo,
    cluster: {
      objects,
      writes: () => home.read('cluster.log'),
      edit: change => home.write('cluster', json(change(objects()))),
    },
    config: () => parse(repo.read('app-config.stateful-apps.yaml')),
    connect(line, env) {
      const args = Array.isArray(line) ? line : line.split(' ');
      const { status, stdout, stderr } = spawnSync(
        process.execPath,
        [join(root, 'scripts/connect.mjs'), ...args],
        {
          cwd: repo.path,
          encoding: 'utf8',
          env: {
            PATH: join(path, 'bin'),
            CLUSTER_FILE: join(path, 'cluster'),
            ...env,
          },
        },
      );
      return { status, stdout, stderr };
    },
  };
}
