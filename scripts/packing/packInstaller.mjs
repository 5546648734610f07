import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readJson } from '../install/system.mjs';
import { npm } from '../lib/npm.mjs';
import { root } from '../lib/paths.mjs';
import { Problem } from '../lib/Problem.mjs';
import { publishedPackages } from './publishedPackages.mjs';

const NAME = '@stateful-apps/backstage-installer';

const README = `# ${NAME}

Installs or upgrades the stateful apps plugins. Run it with \`npx\` in your Backstage repository; \`--help\` lists the options.

It shows its changes first, and asks for confirmation. It copies the plugins, the templates, \`connect.mjs\` and the manual to \`dist-packages\`. Continue with \`dist-packages/docs/install.md\`.
`;

function installerManifest(source) {
  const { version, license, repository, keywords } =
    publishedPackages()[0].manifest;
  return {
    name: NAME,
    version,
    description: 'Installs the stateful apps plugins in a Backstage repository',
    license,
    repository: { ...repository, directory: 'scripts' },
    keywords,
    // connect needs no entry: users run the copy that matches their plugins.
    bin: { 'stateful-apps-install': 'install.mjs' },
    files: readJson(join(source, 'release.json')).files,
    publishConfig: { access: 'public' },
  };
}

/**
 * Packs the installer's folder `source` as one package in `target`. Returns the
 * package's manifest and the tarball's path.
 */
export async function packInstaller(source, target) {
  const manifest = installerManifest(source);
  // Users commit `source` to their monorepo, so it gets no package.json.
  const copy = mkdtempSync(join(tmpdir(), 'stateful-apps-installer-'));
  try {
    cpSync(source, copy, { recursive: true });
    cpSync(join(root, 'LICENSE'), join(copy, 'LICENSE'));
    writeFileSync(join(copy, 'README.md'), README);
    writeFileSync(
      join(copy, 'package.json'),
      JSON.stringify(manifest, null, 2),
    );
    mkdirSync(target, { recursive: true });
    const { code, output } = await npm([
      'pack',
      copy,
      `--pack-destination=${target}`,
      '--loglevel=error',
      '--no-update-notifier',
    ]);
    if (code !== 0)
      throw new Problem(`The installer could not be packed:\n${output}`);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
  const file = `stateful-apps-backstage-installer-${manifest.version}.tgz`;
  return { manifest, path: join(target, file) };
}
