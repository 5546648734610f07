import { copyFileSync, existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Backstage's tools read `src/schema/openapi.yaml`, which is a symlink here.
 * npm does not unpack symlinks, so this puts a copy in its place. Returns a
 * function that restores the symlink.
 */
export function replaceSpecLink(folder) {
  const link = join(folder, 'src/schema/openapi.yaml');
  const saved = `${link}-prepack`;
  // After a killed run, the symlink is already saved.
  if (!existsSync(saved)) renameSync(link, saved);
  copyFileSync(join(folder, 'src/schema/generated/openapi.yaml'), link);
  return () => renameSync(saved, link);
}
