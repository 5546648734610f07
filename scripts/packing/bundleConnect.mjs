import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { loadGrants } from '../connect/grants.mjs';
import { readJson } from '../install/system.mjs';
import { root } from '../lib/paths.mjs';

/** The bundled CommonJS libraries require modules of Node.js. */
const BANNER = `import { createRequire as createNodeRequire } from 'node:module';
const require = createNodeRequire(import.meta.url);`;

/** The name and the license of each library that a bundled file belongs to. */
function licensesOf(files) {
  const folders = new Set(
    files.flatMap(it => /.*node_modules\/(@[^/]+\/)?[^/]+/.exec(it)?.[0] ?? []),
  );
  return [...folders].sort().map(path => {
    const folder = join(root, path);
    const { name, version, license } = readJson(join(folder, 'package.json'));
    const texts = readdirSync(folder)
      .filter(it => /^(licen[sc]e|notice)/i.test(it))
      .map(it => readFileSync(join(folder, it), 'utf8'));
    return [`${name} ${version} (${license})\n`, ...texts].join('\n');
  });
}

/**
 * Writes `connect` with its libraries, because it also runs where none is installed.
 *
 * @param {string} folder
 */
export function bundleConnect(folder) {
  const { metafile } = buildSync({
    absWorkingDir: root,
    entryPoints: ['scripts/connect/main.mjs'],
    outfile: join(folder, 'main.mjs'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node22',
    banner: { js: BANNER },
    // The loader requires these only to compile schemas and to watch files.
    external: ['typescript', 'ts-json-schema-generator', 'fsevents'],
    metafile: true,
  });
  writeFileSync(
    join(folder, 'LICENSES.txt'),
    licensesOf(Object.keys(metafile.inputs)).join('\n'),
  );
  writeFileSync(
    join(folder, 'grants.json'),
    `${JSON.stringify(loadGrants(), null, 2)}\n`,
  );
}
