import { mockServices } from '@backstage/backend-test-utils';
import { createAlerts } from '../createNotifications';

/** Starts the outbox of one backend replica. Without `reportOf`, no app has a schedule. */
export async function startAlerts(
  options: any,
  prepare = (_alerts: any) => {},
) {
  const alerts = createAlerts({
    config: mockServices.rootConfig(),
    logger: mockServices.logger.mock(),
    reportOf: () => undefined,
    wasTurnedOff: async () => false,
    listedBy: async ({ view }: any) => view.entityRefs,
    ...options,
  });
  prepare(alerts);
  await alerts.start();
  return { ...alerts, stop: () => alerts.outbox.stop() };
}

/** The database answers in real time, so a test waits for it after each step of its clock. */
export async function untilIdle({ client: { pool } }: any): Promise<void> {
  for (let idle = 0; idle < 5; idle += 1) {
    await new Promise(resolve => setImmediate(resolve));
    if (pool.numUsed() + pool.numPendingAcquires() > 0) idle = 0;
  }
}
