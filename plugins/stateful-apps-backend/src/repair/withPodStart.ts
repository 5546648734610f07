import {
  RepairRun,
  revisionToStart,
} from '@stateful-apps/backstage-plugin-common';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { PlanInputs } from './PlanInputs';

/** A step that only waits reruns no precheck, and is polled every second. */
function isWaiting({ plan, steps }: RepairRun): boolean {
  const { action } = plan.steps[steps.findIndex(it => !it.outcome)] ?? {};
  return !action || action.type === 'await' || action.type === 'verify';
}

/** Adds `podStart` to the inputs of plans that start pods. */
export function withPodStart(
  source: PlanInputs,
  gateway: Pick<RepairGateway, 'checkPodStart'>,
): PlanInputs {
  return {
    async addTo(known, request, run) {
      const inputs = await source.addTo(known, request, run);
      if (run && isWaiting(run)) return inputs;
      const revision = revisionToStart(inputs, request);
      if (!revision) return inputs;
      // Repairs may be disabled here. The plan then lists the start as not checked.
      const podStart = await gateway
        .checkPodStart?.(inputs.ref, revision)
        .catch(() => undefined);
      return podStart ? { ...inputs, podStart } : inputs;
    },
  };
}
