import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles, readJson } from '../install/system.mjs';
import { root } from '../lib/paths.mjs';
import { bundleConnect } from './bundleConnect.mjs';

const COPIES = {
  'install.mjs': 'scripts/install.mjs',
  install: 'scripts/install',
  'connect.mjs': 'scripts/connect.mjs',
  docs: 'docs',
  'CHANGELOG.md': 'CHANGELOG.md',
  rbac: 'docs/rbac',
  templates: 'templates',
};

/**
 * Adds the installer and `connect` to a folder of tarballs, with everything that
 * they use and `release.json`, which describes the folder.
 */
export function addInstaller(target, packages) {
  for (const [to, from] of Object.entries(COPIES)) {
    cpSync(join(root, from), join(target, to), {
      recursive: true,
      filter: file => !/\.test\.mjs$|__testUtils__$|docs.images$/.test(file),
    });
  }
  bundleConnect(join(target, 'connect'));
  const { devDependencies } = readJson(join(root, 'package.json'));
  const rangesOf = folder =>
    readJson(join(root, 'packages', folder, 'package.json')).dependencies;
  const release = {
    packages: packages.map(({ manifest, file }) => ({
      name: manifest.name,
      version: manifest.version,
      file,
      dependencies: manifest.dependencies,
    })),
    kubernetesBackend: devDependencies['@backstage/plugin-kubernetes-backend'],
    notifications: {
      backend: rangesOf('backend')['@backstage/plugin-notifications-backend'],
      app: rangesOf('app')['@backstage/plugin-notifications'],
    },
    files: [...listFiles(target), 'release.json'],
  };
  writeFileSync(
    join(target, 'release.json'),
    `${JSON.stringify(release, null, 2)}\n`,
  );
}
