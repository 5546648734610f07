import { root } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';
import { runWhenIdle } from '../lib/runWhenIdle.mjs';

/**
 * Runs a command of a step in the checkout. It prints its output only if it
 * fails, and then in one piece, so that parallel steps do not interleave.
 *
 * @param {string[]} command
 * @param {object} [options]
 * @param {Record<string, string>} [options.env]
 * @param {boolean} [options.quiet] - `false` streams the output.
 * @param {boolean} [options.whenIdle] - Runs it at the lowest priority.
 * @returns {Promise<{ ok: boolean }>}
 */
export async function runTool(
  [program, ...args],
  { env, quiet = true, whenIdle = false } = {},
) {
  const { code, output } = await (whenIdle ? runWhenIdle : run)(program, args, {
    cwd: root,
    env: { ...process.env, CI: 'true', ...env },
    quiet,
  });
  if (code !== 0 && quiet) process.stdout.write(output);
  return { ok: code === 0 };
}
