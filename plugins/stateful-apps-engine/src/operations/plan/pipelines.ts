import {
  lossAtStake,
  operationOf,
  OPERATIONS,
  RepairPlan,
  RepairRequest,
  RepairRun,
} from '../../common';

const ALLOWED = Object.entries(OPERATIONS).flatMap(([name, it]) =>
  it.isForServices ? name : [],
);

/**
 * Why a service token cannot run an operation. No user reads its plan, so it cannot accept a loss.
 */
export function whyNotForServices(
  request: RepairRequest,
  plan: Pick<RepairPlan, 'loss' | 'risks'> = {},
): string | undefined {
  if (!operationOf(request).isForServices)
    return `Only users can approve ${request.repair}. A service token can run ${ALLOWED.join(', ')}.`;
  const stake = lossAtStake(plan);
  return (
    stake && `A user must approve this plan on the app's tab. ${stake.sentence}`
  );
}

/** A run without the objects, commands and prechecks of its plan. */
export function progressOf(run: RepairRun): RepairRun {
  const steps = run.plan.steps.map(
    ({ sentence, expects, isPointOfNoReturn }) => ({
      sentence,
      expects,
      commands: [],
      // It decides whether a run that stopped has lost anything.
      ...(isPointOfNoReturn && { isPointOfNoReturn }),
    }),
  );
  return {
    ...run,
    plan: { ...run.plan, guards: [], changes: undefined, steps },
  };
}
