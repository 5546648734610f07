import {
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  PlanFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { factsNeededBy } from '@stateful-apps/engine/operations';
import { PlanInputs } from '../../status/PlanInputs';

/** Resolves to `undefined` if the fact is unknown, or if the run no longer needs it. */
type Loader<T> = (
  inputs: AppInputs,
  request: RepairRequest,
  run?: RepairRun,
) => T | undefined | Promise<T | undefined>;

export type FactLoaders = { [K in keyof PlanFacts]: Loader<PlanFacts[K]> } & {
  podStart: Loader<AppInputs['podStart']>;
};

/** Reads the facts that a request's planner needs. What a new pod would find depends on the plan, so it is read last. */
export function loadFacts(loaders: Partial<FactLoaders>): PlanInputs {
  return {
    async addTo(known, request, run) {
      const facts = await Promise.all(
        factsNeededBy(request).map(async fact => [
          fact,
          await loaders[fact]?.(known, request, run),
        ]),
      );
      const inputs = {
        ...known,
        ...Object.fromEntries(facts.filter(([, it]) => it !== undefined)),
      };
      const podStart = await loaders.podStart?.(inputs, request, run);
      return podStart ? { ...inputs, podStart } : inputs;
    },
  };
}
