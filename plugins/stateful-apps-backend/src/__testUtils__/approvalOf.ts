import { RepairPlan } from '@stateful-apps/backstage-plugin-common';

/** The body of `POST /repairs` that accepts everything that the plan asks for. */
export function approvalOf(
  plan: RepairPlan,
  fields: { request: object; name: string; reason: string },
) {
  return {
    ...fields,
    planId: plan.id,
    expiresAt: plan.expiresAt,
    acceptsLoss: true,
    acceptsStaleSurvivor: true,
    acceptsRisks: plan.risks?.map(({ code }) => code),
  };
}
