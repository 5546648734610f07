import { ClusterStage, StagePlan } from './Stage';
import { typeCommand } from './typeCommand';

/** A repair's prechecks take about 90 seconds, and longer on a busy host. */
const PATIENCE_MS = 300_000;

/**
 * Waits for a repair plan, then runs its commands unchanged, as an operator
 * would.
 *
 * @param request - the plan's query string.
 * @param look - waits briefly, then takes an observation.
 */
export async function followPlan(
  stage: ClusterStage,
  request: string,
  look: () => Promise<void>,
): Promise<void> {
  const { steps } = await waitForPlan(stage, request, look);
  for (const command of steps.flatMap(({ commands }) => commands)) {
    await typeCommand(stage, command, look);
  }
}

async function waitForPlan(
  stage: ClusterStage,
  request: string,
  look: () => Promise<void>,
): Promise<StagePlan> {
  const end = stage.now() + PATIENCE_MS;
  for (;;) {
    const plan = await stage.plan(request);
    if (plan && !plan.refusedBy) return plan;
    if (stage.now() > end) {
      throw new Error(`There is no plan: ${plan?.refusedBy ?? 'no answer'}.`);
    }
    await look();
  }
}
