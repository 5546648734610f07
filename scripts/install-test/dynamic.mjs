import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import { dynamicFolder } from '../packing/packDynamic.mjs';
import { testInBrowser } from './browser.mjs';

const SERVICE = '@backstage/backend-dynamic-feature-service';
const PLUGINS = 'dynamic-plugins-root';
const LOADER = 'packages/app/src/remotes.ts';

/**
 * Stands in for `@backstage/frontend-dynamic-feature-loader`, which some registry
 * mirrors lack. It uses the same endpoint, runtime and shared modules.
 */
const LOADER_SOURCE = `
import { createFrontendFeatureLoader } from '@backstage/frontend-plugin-api';
import { loadModuleFederationHostShared } from '@backstage/module-federation-common';
import { createInstance } from '@module-federation/runtime';

export default createFrontendFeatureLoader({
  async *loader() {
    const listed = await (await fetch('/.backstage/dynamic-features/remotes')).json();
    const host = createInstance({
      name: 'app',
      remotes: listed.map(it => it.remoteInfo),
      shared: await loadModuleFederationHostShared(),
    });
    for (const { remoteInfo: { name }, exposedModules } of listed) {
      for (const path of exposedModules) {
        yield (await host.loadRemote(path === '.' ? name : name + '/' + path)).default;
      }
    }
  },
});
`;

/** What makes a new Backstage a host for dynamic plugins. */
const EDITS = {
  'packages/backend/src/index.ts': text =>
    `import { dynamicPluginsFeatureLoader } from '${SERVICE}';\n${text}`.replace(
      'backend.start()',
      'backend.add(dynamicPluginsFeatureLoader);\n$&',
    ),
  'packages/app/src/App.tsx': text =>
    `import remotes from './remotes';\n${text}`.replace(
      'features: [',
      '$&remotes, ',
    ),
  'app-config.yaml': text =>
    `${text}\ndynamicPlugins: { rootDirectory: ${PLUGINS} }\n`,
};

/** Checks and unpacks each archive that the sample configuration lists. */
async function unpackPlugins(backstage) {
  const sample = join(dynamicFolder, 'dynamic-plugins.yaml');
  for (const plugin of parse(readFileSync(sample, 'utf8')).plugins) {
    const archive = join(dynamicFolder, basename(plugin.package));
    const hash = createHash('sha512').update(readFileSync(archive));
    assert.equal(plugin.integrity, `sha512-${hash.digest('base64')}`);
    const folder = join(backstage.folder, PLUGINS, basename(archive, '.tgz'));
    mkdirSync(folder, { recursive: true });
    await backstage.run(
      'tar',
      '-xzf',
      archive,
      '-C',
      folder,
      '--strip-components=1',
    );
  }
}

/**
 * Tests the output of `npm run pack -- --dynamic` in a Backstage without our
 * packages, and then restores its files.
 *
 * @param {import('./Backstage.mjs').Backstage} backstage
 */
export async function testDynamic(backstage) {
  const at = path => join(backstage.folder, path);
  const originals = [
    ...Object.keys(EDITS),
    'packages/backend/package.json',
    'yarn.lock',
  ].map(path => [at(path), backstage.read(path)]);
  try {
    await backstage.yarn('workspace', 'backend', 'add', SERVICE);
    assert.ok(!backstage.read('yarn.lock').includes('@stateful-apps/'));
    for (const [path, edit] of Object.entries(EDITS))
      backstage.edit(path, edit);
    writeFileSync(at(LOADER), LOADER_SOURCE);
    await backstage.yarn('workspace', 'app', 'build');

    await unpackPlugins(backstage);
    return await testInBrowser(backstage, 'dynamicPlugins', 'tab.test');
  } finally {
    for (const [file, text] of originals) writeFileSync(file, text);
    for (const path of [PLUGINS, LOADER]) {
      rmSync(at(path), { recursive: true, force: true });
    }
  }
}
