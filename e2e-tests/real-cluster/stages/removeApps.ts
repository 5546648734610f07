import { AppUnderTest } from '../AppUnderTest';
import { namespaceOf, Run } from '../Run';

/**
 * Permanently deletes this run's copies of the apps, and waits until they are
 * gone.
 */
export async function removeApps(
  run: Run,
  apps: readonly AppUnderTest[],
): Promise<void> {
  await run.kubectl.run(
    [
      ...['delete', 'namespace', '--timeout=180s', '--ignore-not-found'],
      ...apps.map(app => namespaceOf(run, app)),
    ],
    { timeoutMs: 190_000 },
  );
}
