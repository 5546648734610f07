import {
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';

/** Adds the facts that are not watched, and are read only for a plan. */
export interface PlanInputs {
  /** @param run - The repair, if it is already running. */
  addTo(
    inputs: AppInputs,
    request: RepairRequest,
    run?: RepairRun,
  ): Promise<AppInputs>;
}
