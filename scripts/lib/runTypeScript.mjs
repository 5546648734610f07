import { root } from './paths.mjs';
import { run } from './run.mjs';
import { typeScriptArguments } from './typeScriptArguments.mjs';

/**
 * Runs a TypeScript program of the workspace and returns its exit code.
 * `options` are passed to `run`.
 */
export async function runTypeScript(entry, args, options) {
  const { code } = await run(
    process.execPath,
    [...typeScriptArguments(), entry, ...args],
    { cwd: root, ...options },
  );
  return code;
}
