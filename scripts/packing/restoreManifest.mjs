import { existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Reverts an interrupted `backstage-cli package prepack`: restores package.json
 * and removes the generated config schema.
 */
export function restoreManifest(folder) {
  const own = join(folder, 'package.json-prepack');
  if (!existsSync(own)) return;
  renameSync(own, join(folder, 'package.json'));
  rmSync(join(folder, 'config.schema.json'), { force: true });
}
