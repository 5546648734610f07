import { readOptions } from '../lib/readOptions.mjs';
import { publishTarballs, readRegistry } from '../packing/publishTarballs.mjs';
import { packAll } from './pack.mjs';

/** Packs the plugins and the installer, and publishes them to the registry that `--registry` names. */
export default async function release(args) {
  const options = readOptions(args, {
    registry: { type: 'string' },
    tag: { type: 'string' },
    'dry-run': { type: 'boolean' },
  });
  const registry = readRegistry(options.registry);
  const { packages, installer } = await packAll();
  await publishTarballs([...packages, installer], {
    registry,
    tag: options.tag,
    isDryRun: options['dry-run'],
  });
}
