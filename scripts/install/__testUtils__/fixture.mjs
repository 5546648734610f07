import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { addInstaller } from '../../packing/addInstaller.mjs';
import { publishedPackages } from '../../packing/publishedPackages.mjs';
import { listFiles } from '../system.mjs';

export const json = value => `${JSON.stringify(value, null, 2)}\n`;

export const INDEX = `import { createBackend } from '@backstage/backend-defaults';

const backend = createBackend();

backend.add(import('@backstage/plugin-notifications-backend'));
backend.add(import('@backstage/plugin-kubernetes-backend'));

backend.start();
`;

/** Stands in for Yarn: rewrites yarn.lock, then exits with `YARN_EXIT`. */
const YARN = `
if (process.argv[2] === '--version') console.log(process.env.YARN_IS ?? '4.13.0');
else {
  require('fs').writeFileSync('yarn.lock', '# installed\\n');
  process.exit(Number(process.env.YARN_EXIT ?? 0));
}`;

const BACKSTAGE = {
  'backstage.json': json({ version: '1.55.0' }),
  'package.json': json({ name: 'root', workspaces: ['packages/*'] }),
  'yarn.lock': '# original\n',
  '.yarnrc.yml': 'yarnPath: yarn.cjs\n',
  'yarn.cjs': YARN,
  'app-config.yaml':
    'app:\n  title: Test\n\n  # All plugins\n  packages: all\n',
  'packages/app/package.json': json({ backstage: { role: 'frontend' } }),
  'packages/app/src/App.tsx':
    "import { createApp } from '@backstage/frontend-defaults';\n",
  'packages/backend/package.json': json({
    backstage: { role: 'backend' },
    dependencies: { '@backstage/plugin-kubernetes-backend': '^0.21.0' },
  }),
  'packages/backend/src/index.ts': INDEX,
};

/** A folder with helpers to read and write its files. */
export function folderAt(path, files = {}) {
  const folder = {
    path,
    read: file => readFileSync(join(path, file), 'utf8'),
    write(file, text) {
      mkdirSync(dirname(join(path, file)), { recursive: true });
      writeFileSync(join(path, file), text);
    },
    append: (file, text) => folder.write(file, folder.read(file) + text),
    snapshot: () => listFiles(path).map(file => [file, folder.read(file)]),
  };
  Object.entries(files).forEach(([file, text]) => folder.write(file, text));
  return folder;
}

/** A small Backstage, and the real installer beside placeholder tarballs. */
export function setUp(t, files = {}) {
  const home = realpathSync(mkdtempSync(join(tmpdir(), 'installer test-')));
  t.after(() => rmSync(home, { recursive: true }));
  const repo = folderAt(join(home, 'repo'), { ...BACKSTAGE, ...files });
  const packed = folderAt(join(home, 'packed'));
  const packages = publishedPackages();
  packages.forEach(({ file }) => packed.write(file, 'tarball'));
  addInstaller(packed.path, packages);
  function install(args = ['--yes'], options = {}) {
    const { from = packed.path, cwd = repo.path, env } = options;
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [join(from, 'install.mjs'), ...args],
      { cwd, env: { ...process.env, ...env }, encoding: 'utf8' },
    );
    return { status, stdout, stderr };
  }
  return { home, repo, packed, install };
}
