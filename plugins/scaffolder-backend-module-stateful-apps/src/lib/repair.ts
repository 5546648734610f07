import {
  AppView,
  GuardResult,
  RepairPlanView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { callApps } from '../log/callApps';
import { pollUntil } from './wait';
import { RepairContext } from '../repair/RepairContext';

const INTERVAL_MS = 5_000;
/** Proofs take their time: that a lost pod has ended about a minute and a half. */
const PLAN_TIMEOUT_MS = 5 * 60_000;

/**
 * The plan of a repair, once all that time alone can prove is proven.
 *
 * @param patienceMs - how long to wait for these proofs; 0 takes the plan as it is.
 * @returns the plan with the guard that refuses it, where one does.
 */
export async function plannedRepair(
  { ref }: AppView,
  request: RepairRequest,
  { apps, clock, credentials, logger, signal }: RepairContext,
  patienceMs = PLAN_TIMEOUT_MS,
): Promise<{ plan: RepairPlanView; refusal?: GuardResult }> {
  let told: string | undefined;
  let last: { plan: RepairPlanView; refusal?: GuardResult } | undefined;
  const found = await pollUntil(
    async () => {
      const plan = await callApps('There is no plan for a repair', () =>
        apps.getRepairPlan(ref, request, { credentials, signal }),
      );
      const refusal = plan.guards.find(({ guard }) => guard === plan.refusedBy);
      last = { plan, ...(refusal && { refusal }) };
      if (refusal?.outcome !== 'unknown') return last;
      const guard = refusal.guard;
      if (guard !== told) logger.info(`Not certain yet: ${refusal.sentence}`);
      told = guard;
      return undefined;
    },
    {
      clock,
      signal,
      intervalMs: INTERVAL_MS,
      deadline: clock.now() + patienceMs,
    },
  );
  return found ?? last!;
}
