import { readFileSync } from 'fs';
import { join } from 'path';
import { parseAllDocuments } from 'yaml';

/**
 * The objects of a file in `manifests/`, which imitates a widely used manifest.
 *
 * @public
 */
export function loadManifest(name: string): Array<Record<string, any>> {
  const file = join(__dirname, 'manifests', `${name}.yaml`);
  return parseAllDocuments(readFileSync(file, 'utf8')).map(document =>
    document.toJS(),
  );
}
