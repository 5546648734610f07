import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { DatabaseRepairBackups } from '../operations/backup/DatabaseRepairBackups';
import { DryRunner } from '../operations/DryRunner';
import { RepairDependencies } from '../operations/execute/RepairDependencies';
import { RepairExecutor } from '../operations/execute/RepairExecutor';
import { DatabaseRepairJournal } from '../operations/journal/DatabaseRepairJournal';
import { ViewerTracker } from '../probe/ViewerTracker';
import { Recreations } from '../status/Recreations';
import { KillableProcess } from './KillableProcess';
import { inOrder } from './repairPlans';

/** Starts one backend's repair executor, which `life` can kill. */
export function startExecutor(options: {
  knex: Knex;
  gateway: RepairGateway;
  inputs: AppInputs;
  /** Whether the backend currently sees the app. Default: always. */
  isSeen?: () => boolean;
  probeInFull?: () => Promise<void>;
  clock: Clock;
  life?: KillableProcess;
  logger?: LoggerService;
  auditor?: AuditorService;
  decide?: RepairDependencies['decide'];
  createdApps?: RepairDependencies['createdApps'];
}) {
  const { knex, clock, inputs, isSeen = () => true } = options;
  const { life = new KillableProcess() } = options;
  const told: TimelineEntry[] = [];
  const audited: object[] = [];
  const {
    logger = mockServices.logger.mock(),
    auditor = auditorInto(audited),
  } = options;
  const backups = new DatabaseRepairBackups({ knex, clock, key: 'a key' });
  const executor = new RepairExecutor({
    journal: life.use(new DatabaseRepairJournal(knex)),
    gateway: life.use(options.gateway),
    backups: life.use(backups),
    recreations: life.use(new Recreations(knex)),
    inputs: {
      inputsOf: () => (isSeen() ? inputs : undefined),
      probeInFull: options.probeInFull,
    },
    facts: { addTo: async known => known },
    dryRunner: new DryRunner(life.use(options.gateway), clock),
    viewers: new ViewerTracker(clock),
    timeline: { record: async (_, entry) => void told.push(entry) },
    auditor,
    clock,
    logger,
    decide: options.decide ?? inOrder,
    createdApps: options.createdApps,
  });
  executor.start();
  return { executor, life, told, audited, logger };
}

function auditorInto(audited: object[]): AuditorService {
  return mockServices.auditor.mock({
    createEvent: async ({ meta }) => {
      const end = (outcome: string) => async () => {
        audited.push({ ...meta, outcome });
      };
      return { success: end('success'), fail: end('fail') };
    },
  });
}
