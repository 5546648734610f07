import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { setUp } from '../install/__testUtils__/fixture.mjs';
import { listFiles } from '../install/system.mjs';
import { packInstaller } from './packInstaller.mjs';

test('npx installs every packed file from the installer package', async t => {
  const { home, repo, packed } = setUp(t);
  const { path } = await packInstaller(packed.path, join(home, 'dist'));
  const isolated = [
    '--offline',
    '--no-update-notifier',
    `--cache=${join(home, 'npm')}`,
  ];
  execFileSync('npx', [...isolated, '--yes', `file:${path}`, '--yes'], {
    cwd: repo.path,
  });
  assert.deepEqual(
    listFiles(join(repo.path, 'dist-packages')),
    listFiles(packed.path),
  );
  assert.match(
    repo.read('packages/backend/src/index.ts'),
    /@stateful-apps\/backstage-plugin-backend/,
  );
  const help = execFileSync(
    process.execPath,
    ['dist-packages/connect.mjs', '--help'],
    { cwd: repo.path, encoding: 'utf8' },
  );
  assert.match(help, /--context/);
  assert.match(
    repo.read('dist-packages/connect/LICENSES.txt'),
    /^@backstage\/config-loader /m,
  );
});
