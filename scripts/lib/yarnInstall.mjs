import { YARN_CRASH } from './explainFailure.mjs';
import { root } from './paths.mjs';
import { run } from './run.mjs';
import { yarnSettings } from './yarnSettings.mjs';

/** Installs from yarn.lock. Returns the exit code and the end of the output. */
export async function yarnInstall() {
  const env = { ...process.env, ...(await yarnSettings()) };
  const once = () =>
    run('yarn', ['install', '--immutable'], { cwd: root, env, quiet: true });
  const result = await once();
  // Packages fetched before the crash are cached, so a retry is likely to
  // succeed.
  return YARN_CRASH.test(result.output) ? once() : result;
}
