import { APPS, AppUnderTest } from '../AppUnderTest';
import { READ_ONLY_CLUSTER } from '../backend/settings';
import { namespaceOf, Run } from '../Run';
import { steady } from './steady';

/**
 * Apps with and without PVCs, which the probe-only ServiceAccount may query.
 */
export const READ_ONLY_APPS: readonly AppUnderTest[] = [
  APPS.web,
  APPS.consul,
  APPS.consulPersistent,
];

/** An app as seen with only the read and probe roles. */
export function byRolesAlone(app: AppUnderTest): AppUnderTest {
  return {
    ...app,
    title: `${app.title}, with the roles to read and to probe alone`,
    cluster: READ_ONLY_CLUSTER,
  };
}

/**
 * The read and probe roles suffice to report everything that the cluster's own
 * tools report.
 */
export async function readOnly(run: Run): Promise<void> {
  await Promise.all(
    READ_ONLY_APPS.map(byRolesAlone).map(async app => {
      await steady(run, app, app.title, 60_000);
      // Stops the duplicate probing, which would take CPU from later stages.
      await run.forbidNarrowProbing(namespaceOf(run, app));
    }),
  );
}

/**
 * Grants the probe permission for one app again, and waits until its servers
 * are polled.
 */
export async function probedAgain(run: Run, app: AppUnderTest): Promise<void> {
  await run.allowNarrowProbing(namespaceOf(run, app));
  await steady(run, app, `${app.title}, again`, 60_000);
}
