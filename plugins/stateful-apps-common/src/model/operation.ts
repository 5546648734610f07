import { RepairKind } from './generated/repairRequest';

/** The run that an app's status accounts for. @public */
export interface OperationView {
  /** ID of the run. */
  id: string;
  /** @remarks `type: string` */
  repair: RepairKind;
  /** `unfinished`: the run ended early, and the cluster still has a change of it. */
  state: 'running' | 'unfinished';
  /** The step that is due or that stopped, counted from 1. @remarks `type: integer` */
  step: number;
  /** @remarks `type: integer` */
  steps: number;
}
