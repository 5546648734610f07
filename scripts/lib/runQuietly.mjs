import { Problem } from './Problem.mjs';
import { run } from './run.mjs';

/**
 * Runs a program and prints its output only if it fails. `failure` starts the
 * error message.
 */
export async function runQuietly(command, args, options, failure) {
  const { code, output } = await run(command, args, {
    ...options,
    quiet: true,
  });
  if (code === 0) return;
  process.stdout.write(output);
  throw new Problem(`${failure}. See the output above.`);
}
