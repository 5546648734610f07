import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  RepairMove,
} from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { TimelineRecorder } from '../../history/timeline/TimelineRecorder';
import { Clock } from '../../lib/clock';
import { ViewerTracker } from '../../probe/ViewerTracker';
import { PlanInputs } from '../../status/PlanInputs';
import { InputsSource } from '../../status/sources';
import { ActionContext } from '../actions/ActionContext';
import { RepairBackups } from '../backup/RepairBackups';
import { DryRunner } from '../DryRunner';
import { RepairJournal } from '../journal/RepairJournal';

export interface RepairDependencies {
  journal: RepairJournal;
  gateway: RepairGateway;
  backups: RepairBackups;
  recreations: ActionContext['recreations'];
  restoreSource?: ActionContext['restoreSource'];
  createdApps?: ActionContext['createdApps'];
  inputs: InputsSource;
  facts: PlanInputs;
  dryRunner?: DryRunner;
  viewers: ViewerTracker;
  timeline: Pick<TimelineRecorder, 'record'>;
  auditor: AuditorService;
  clock: Clock;
  logger: LoggerService;
  /** Called once per repair, on the backend replica that ended it. */
  onRepairEnd?: (run: RepairRun) => void;
  /** Decides each move. */
  decide: (
    run: RepairRun,
    inputs: AppInputs | undefined,
    /**
     * Monotonic time since this process took the repair, or since the app last
     * appeared or disappeared.
     */
    workedMs: number,
  ) => RepairMove;
}
