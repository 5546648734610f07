import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { stringify } from 'yaml';
import { readJson } from '../install/system.mjs';
import { root } from '../lib/paths.mjs';
import { fetchYarn } from '../lib/putYarnOnPath.mjs';
import { runQuietly } from '../lib/runQuietly.mjs';
import { say } from '../lib/say.mjs';
import { yarnSettings } from '../lib/yarnSettings.mjs';
import { archiveBundle } from './archiveBundle.mjs';
import { restoreManifest } from './restoreManifest.mjs';

export const dynamicFolder = join(root, 'dist', 'dynamic');

/**
 * Every host has these, because `@backstage/backend-dynamic-feature-service`
 * depends on them. Developer Hub lacks the Kubernetes and notifications libraries.
 */
const FROM_HOST = [
  '@backstage/backend-plugin-api',
  '@backstage/catalog-model',
  '@backstage/config',
  '@backstage/errors',
  '@backstage/integration-aws-node',
  '@backstage/plugin-catalog-node',
  '@backstage/plugin-events-node',
  '@backstage/plugin-permission-common',
  '@backstage/plugin-permission-node',
  '@backstage/plugin-scaffolder-node',
  '@backstage/types',
];

/** Dependencies that no bundle loads. The Kubernetes client is the largest of all. */
const ONLY_TYPES = [
  '@backstage/plugin-kubernetes-common/kubernetes-models',
  '@kubernetes/client-node',
  '@types/express',
  'knex',
  'kubernetes-types',
];

/** Yarn cannot omit a transitive dependency, but installs nothing for a link. */
const OMITTED = Object.fromEntries(
  [...FROM_HOST, ...ONLY_TYPES].map(name => [name, 'link:./omitted']),
);

const SAMPLE_HEADER = `# For Red Hat Developer Hub: see docs/dynamic-plugins.md.
# Replace plugins.example.com with the server that has the archives.
`;

const isFrontend = ({ backstage }) => backstage.role === 'frontend-plugin';

function editManifest(folder, change) {
  const file = join(folder, 'package.json');
  writeFileSync(file, JSON.stringify(change(readJson(file)), null, 2));
}

/** Unpacks the tarballs in the layout that `--pre-packed-dir` expects. */
async function unpack(packages, target) {
  for (const { manifest, folder, path } of packages) {
    const cwd = join(target, relative(root, folder));
    mkdirSync(cwd, { recursive: true });
    const args = ['-xzf', path, '--strip-components=1'];
    await runQuietly('tar', args, { cwd }, `${path} could not be unpacked`);
    // The bundle command adds its own build of the frontend.
    if (isFrontend(manifest)) rmSync(join(cwd, 'dist'), { recursive: true });
    else editManifest(cwd, it => ({ ...it, resolutions: OMITTED }));
  }
}

/**
 * The bundle command loads each backend bundle. With only the host's packages
 * around it, that fails if the bundle lacks anything else.
 */
function linkHostPackages(folder) {
  mkdirSync(join(folder, 'node_modules', '@backstage'), { recursive: true });
  for (const name of FROM_HOST) {
    const path = join('node_modules', name);
    symlinkSync(join(root, path), join(folder, path));
  }
}

/**
 * A host loads every entry point. The optional `/kubernetes` would replace its
 * Kubernetes tab with the bundle's copy.
 */
function exposeOnlyDynamicEntry(folder) {
  const file = join(folder, 'package.json');
  copyFileSync(file, `${file}-prepack`);
  editManifest(folder, it => ({ ...it, exports: { '.': './src/dynamic.ts' } }));
}

/**
 * Turns the packed plugins and modules into dynamic plugins in `dynamicFolder`.
 *
 * @param {{ manifest: object, folder: string, file: string, path: string }[]} packages
 */
export async function packDynamic(packages) {
  const work = realpathSync(mkdtempSync(join(tmpdir(), 'dynamic-plugins-')));
  process.once('exit', () => rmSync(work, { recursive: true, force: true }));
  rmSync(dynamicFolder, { recursive: true, force: true });
  mkdirSync(dynamicFolder, { recursive: true });
  await unpack(packages, join(work, 'packed'));
  linkHostPackages(work);
  const env = {
    ...process.env,
    ...(await yarnSettings()),
    // A bundle is a Yarn project of its own, without our .yarnrc.yml.
    YARN_ENABLE_SCRIPTS: 'false',
    YARN_ENABLE_TELEMETRY: 'false',
    // The bundle command fails if `yarnPath` is not set.
    YARN_YARN_PATH: await fetchYarn(),
  };
  const args = [
    ...['backstage-cli', 'package', 'bundle', '--clean'],
    ...[`--output-destination=${work}`, '--output-name=package'],
    `--pre-packed-dir=${join(work, 'packed')}`,
  ];
  const plugins = [];
  for (const { manifest, folder, file } of packages) {
    if (manifest.backstage.role.endsWith('-library')) continue;
    say(`bundling ${manifest.name}`);
    if (isFrontend(manifest)) exposeOnlyDynamicEntry(folder);
    const failure = `${manifest.name} could not be bundled`;
    await runQuietly('yarn', args, { cwd: folder, env }, failure);
    restoreManifest(folder);
    if (manifest.backstage.pluginId === 'catalog') {
      const target = join(work, 'package', 'templates');
      cpSync(join(root, 'templates'), target, { recursive: true });
    }
    const archive = file.replace(/\.tgz$/, `-dynamic-${manifest.version}.tgz`);
    plugins.push({
      package: `https://plugins.example.com/${archive}`,
      integrity: await archiveBundle(work, join(dynamicFolder, archive)),
      enabled: true,
    });
  }
  writeFileSync(
    join(dynamicFolder, 'dynamic-plugins.yaml'),
    SAMPLE_HEADER + stringify({ plugins }, { lineWidth: 0 }),
  );
}
