import { join } from 'node:path';
import { findChromium } from '../checks/findChromium.mjs';
import { root } from '../lib/paths.mjs';
import { runTypeScript } from '../lib/runTypeScript.mjs';

/**
 * Compares this plugin with the Kubernetes plugin on the same API server.
 * With `backup` as first argument, compares a backup with `consul snapshot save`.
 */
export default async function bench(args) {
  const { executable } = await findChromium();
  if (executable) process.env.PLAYWRIGHT_CHROMIUM = executable;
  return args[0] === 'backup'
    ? runTypeScript(join(root, 'bench', 'backup', 'main.ts'), args.slice(1))
    : runTypeScript(join(root, 'bench', 'main.ts'), args);
}
