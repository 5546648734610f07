import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../lib/paths.mjs';
import { readOptions } from '../lib/readOptions.mjs';
import { runQuietly } from '../lib/runQuietly.mjs';
import { say } from '../lib/say.mjs';
import { addInstaller } from '../packing/addInstaller.mjs';
import { checkImports } from '../packing/checkImports.mjs';
import { dynamicFolder, packDynamic } from '../packing/packDynamic.mjs';
import { packInstaller } from '../packing/packInstaller.mjs';
import { publishedPackages } from '../packing/publishedPackages.mjs';
import { replaceSpecLink } from '../packing/replaceSpecLink.mjs';
import { restoreManifest } from '../packing/restoreManifest.mjs';

const target = join(root, 'dist-packages');
const backend = join(root, 'plugins/stateful-apps-backend');

function yarn(args, cwd = root) {
  const failure = `"yarn ${args.join(' ')}" failed in ${cwd}`;
  return runQuietly('yarn', args, { cwd }, failure);
}

/**
 * Packing replaces each package.json with its published form. Restore them even
 * after Ctrl-C.
 */
function keepManifests(packages) {
  process.once('exit', () =>
    packages.forEach(({ folder }) => restoreManifest(folder)),
  );
}

/** Builds and packs the plugins and the installer. Returns each tarball's manifest and path. */
export async function packAll() {
  const packages = publishedPackages();
  keepManifests(packages);
  say('compiling the types');
  await yarn(['tsc']);
  say('building the packages');
  await yarn(['backstage-cli', 'repo', 'build']);
  checkImports(packages);
  rmSync(target, { recursive: true, force: true });
  process.once('exit', replaceSpecLink(backend));
  for (const { manifest, folder, file } of packages) {
    say(`packing ${manifest.name}`);
    await yarn(['pack', '--out', join(target, file)], folder);
  }
  addInstaller(target, packages);
  say('packing the installer');
  return {
    packages: packages.map(it => ({ ...it, path: join(target, it.file) })),
    installer: await packInstaller(target, join(root, 'dist')),
  };
}

/**
 * Packs the published packages as tarballs, for a Backstage that cannot install
 * them from npm. `--dynamic` also builds dynamic plugins from them.
 */
export default async function pack(args) {
  const { dynamic } = readOptions(args, { dynamic: { type: 'boolean' } });
  const { packages, installer } = await packAll();
  if (dynamic) {
    await packDynamic(packages);
    process.stdout.write(
      `\nPacked the dynamic plugins into ${dynamicFolder}.\nTo install them, see docs/dynamic-plugins.md.\n`,
    );
    return;
  }
  const list = packages
    .map(({ manifest, file }) => `  ${file.padEnd(64)}${manifest.version}\n`)
    .join('');
  process.stdout.write(
    `\nPacked ${packages.length} packages into ${target}:\n\n${list}\nThe same folder as one package: ${installer.path}\n\nTo install the plugins, run this in your Backstage repository:\n\n  node ${join(target, 'install.mjs')}\n`,
  );
}
