import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { restoreManifest } from '../packing/restoreManifest.mjs';
import { explainFailure } from './explainFailure.mjs';
import { cache, root } from './paths.mjs';
import { Problem } from './Problem.mjs';
import { run } from './run.mjs';
import { say } from './say.mjs';
import { yarnSettings } from './yarnSettings.mjs';

function manifests() {
  const files = ['package.json', 'yarn.lock', '.yarnrc.yml'];
  for (const room of ['packages', 'plugins']) {
    for (const name of readdirSync(join(root, room)).sort()) {
      const file = join(room, name, 'package.json');
      if (existsSync(join(root, file))) files.push(file);
    }
  }
  return files;
}

function hashOfManifests() {
  const hash = createHash('sha256').update(process.versions.modules);
  for (const file of manifests()) {
    hash
      .update(file)
      .update('\0')
      .update(readFileSync(join(root, file)));
  }
  return hash.digest('hex');
}

/**
 * Installs the packages if they are missing, or if a manifest or the lockfile
 * has changed.
 */
export async function install() {
  // A killed `npm run pack` leaves the published form of package.json behind.
  for (const file of manifests()) restoreManifest(dirname(join(root, file)));
  const mark = join(cache, 'installed');
  const hash = hashOfManifests();
  const installed =
    existsSync(join(root, 'node_modules', '.yarn-state.yml')) &&
    existsSync(mark) &&
    readFileSync(mark, 'utf8') === hash;
  if (installed) return;
  say('installing packages with yarn (one to three minutes the first time)');
  rmSync(mark, { force: true });
  const { code, output } = await run('yarn', ['install', '--immutable'], {
    cwd: root,
    env: { ...process.env, ...(await yarnSettings()) },
    quiet: true,
  });
  if (code !== 0) {
    throw new Problem(
      `The packages could not be installed: ${explainFailure(output)}.`,
    );
  }
  mkdirSync(cache, { recursive: true });
  writeFileSync(mark, hash);
  say('packages installed');
}
