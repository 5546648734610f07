import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../lib/paths.mjs';

/**
 * npm's tarball name without the version, so that references to the file
 * survive a release.
 */
function tarballOf(name) {
  return `${name.replace('@', '').replace('/', '-')}.tgz`;
}

/** The manifest, folder and tarball name of each published package. */
export function publishedPackages() {
  const room = join(root, 'plugins');
  return readdirSync(room)
    .sort()
    .map(name => join(room, name))
    .filter(folder => existsSync(join(folder, 'package.json')))
    .map(folder => {
      const text = readFileSync(join(folder, 'package.json'), 'utf8');
      const manifest = JSON.parse(text);
      return { manifest, folder, file: tarballOf(manifest.name) };
    })
    .filter(({ manifest }) => !manifest.private);
}
