import { AppUnderTest } from '../AppUnderTest';
import { Run } from '../Run';
import { makeWhole } from './consulWhole';
import { restartContainer } from './restartContainer';
import { steady } from './steady';

/**
 * A container restarts in the same pod. Without a volume it becomes a new
 * Consul node.
 */
export async function containerRestarted(
  run: Run,
  app: AppUnderTest,
  ordinal: number,
): Promise<void> {
  const name = `${app.statefulSet}-${ordinal}`;
  await makeWhole(run, app);
  await restartContainer(run, app, name);
  await steady(
    run,
    app,
    `${app.title}, container of ${name} restarted`,
    40_000,
  );
}
