import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { fetchTool } from './fetchTool.mjs';
import { root, tools } from './paths.mjs';
import { shellWord } from './shellWord.mjs';

/** The script of the yarn that `packageManager` in package.json names. */
export async function fetchYarn() {
  const { packageManager } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  );
  const version = packageManager.split('@')[1];
  return join(await fetchTool('@yarnpkg/cli-dist', version), 'bin', 'yarn.js');
}

/**
 * Fetches yarn and puts it, and the running Node.js, first on the PATH, where
 * Backstage's own commands look for them.
 */
export async function putYarnOnPath() {
  const yarn = await fetchYarn();
  const bin = join(tools, 'bin');
  mkdirSync(bin, { recursive: true });
  const shim = join(bin, 'yarn');
  writeFileSync(shim, `#!/bin/sh\nexec node ${shellWord(yarn)} "$@"\n`);
  chmodSync(shim, 0o755);
  process.env.PATH = [bin, dirname(process.execPath), process.env.PATH].join(
    delimiter,
  );
}
