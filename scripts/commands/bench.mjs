import { join } from 'node:path';
import { root } from '../lib/paths.mjs';
import { runTypeScript } from '../lib/runTypeScript.mjs';

/**
 * Compares this plugin with the Kubernetes plugin on the same API server.
 * With `backup` as first argument, compares a backup with `consul snapshot save`.
 */
export default function bench(args) {
  return args[0] === 'backup'
    ? runTypeScript(join(root, 'bench', 'backup', 'main.ts'), args.slice(1))
    : runTypeScript(join(root, 'bench', 'main.ts'), args);
}
