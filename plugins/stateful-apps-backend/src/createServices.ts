import {
  AuditorService,
  AuthService,
  LoggerService,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  CreateGateway,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import { Knex } from 'knex';
import { AppEntities } from './apps/AppEntities';
import { AuditedStatefulAppsService } from './apps/AuditedStatefulAppsService';
import { AuthorizedStatefulAppsService } from './apps/AuthorizedStatefulAppsService';
import { DefaultStatefulAppsService } from './apps/DefaultStatefulAppsService';
import { StatefulAppsService } from './apps/StatefulAppsService';
import { AppAccess } from './auth/createAppAccess';
import { AppCreationService } from './create/AppCreationService';
import { AuditedAppCreationService } from './create/AuditedAppCreationService';
import { AuthorizedAppCreationService } from './create/AuthorizedAppCreationService';
import { CreateAdmission } from './create/CreateAdmission';
import { DefaultAppCreationService } from './create/DefaultAppCreationService';
import { findLeftoverOwnership } from './create/findObjects';
import { RecordedAppCreationService } from './create/RecordedAppCreationService';
import { RunningOperations } from './create/RunningOperations';
import { CreateSettings } from './create/settings';
import { ClaimRecords } from './history/ClaimRecords';
import { HistoryStore } from './history/HistoryStore';
import { LeftoversService } from './leftovers/LeftoversService';
import { DeletedApps } from './leftovers/DeletedApps';
import { Clock } from './lib/clock';
import { RepairSettings } from './lib/repairSettings';
import { AppLogs } from './logs/AppLogs';
import { ViewerTracker } from './probe/ViewerTracker';
import { AuditedRepairService } from './repair/AuditedRepairService';
import { AuthorizedRepairService } from './repair/AuthorizedRepairService';
import { createRepairs } from './repair/createRepairs';
import { DefaultRepairService } from './repair/DefaultRepairService';
import { HostConfirmer } from './repair/hosts/HostConfirmer';
import { RepairService } from './repair/RepairService';
import { AppLookup } from './state/AppLookup';
import { AppStore } from './state/AppStore';
import { ClusterDirectory, InputsSource, RunLookup } from './state/sources';
import { TimelineRecorder } from './timeline/TimelineRecorder';
import { TimelineStore } from './timeline/TimelineStore';
import { FleetWatcher } from './watch/types';

/**
 * Builds the services with their decorators, outermost first: audit,
 * authorization, implementation. Creation is also recorded, after
 * authorization.
 */
export function createService(options: {
  store: AppStore;
  clusters: ClusterDirectory;
  inputs: InputsSource;
  fleet: Pick<FleetWatcher, 'clusters' | 'listed'>;
  createGateway: CreateGateway;
  repairGateway: RepairGateway;
  settings: CreateSettings;
  repairs: ReturnType<typeof createRepairs> & { settings: RepairSettings };
  runs: RunLookup;
  leftovers: LeftoversService;
  crypto: Crypto;
  claimRecords?: ClaimRecords;
  deleted?: DeletedApps;
  history: HistoryStore;
  timeline: TimelineRecorder;
  timelines: TimelineStore;
  logs: AppLogs;
  viewers: ViewerTracker;
  auditor: AuditorService;
  auth: AuthService;
  catalog: CatalogService;
  clock: Clock;
  logger: LoggerService;
  permissions: PermissionsService;
  /** Whether `permission.enabled` is true. */
  isPolicyAsked: boolean;
  access: AppAccess;
}): {
  service: StatefulAppsService;
  creator: AppCreationService;
  repairer: RepairService;
  hostConfirmer: HostConfirmer;
} {
  const { owners, matches, authorizer } = options.access;
  const apps = new AppLookup(options);
  const service = new AuthorizedStatefulAppsService({
    ...options,
    owners,
    matches,
    authorizer,
    inner: new DefaultStatefulAppsService({
      ...options,
      ...options.access,
      apps,
      entities: new AppEntities(options),
    }),
  });
  const repairer = new AuthorizedRepairService({
    ...options,
    authorizer,
    settings: options.repairs.settings,
    inner: new DefaultRepairService({ ...options, ...options.repairs, apps }),
  });
  const auditedRepairer = new AuditedRepairService({
    ...options,
    inner: repairer,
  });
  const creator = new AuthorizedAppCreationService({
    ...options,
    owners,
    matches,
    authorizer,
    admission: new CreateAdmission({ ...options, owners, authorizer }),
    ownershipOfLeft: ref => findLeftoverOwnership(options.createGateway, ref),
    inner: new RecordedAppCreationService({
      ...options,
      inner: new DefaultAppCreationService({
        ...options,
        gateway: options.createGateway,
        repairer: auditedRepairer,
        operations: new RunningOperations({ ...options, ...options.repairs }),
      }),
    }),
  });
  return {
    service: new AuditedStatefulAppsService({ ...options, inner: service }),
    creator: new AuditedAppCreationService({ ...options, inner: creator }),
    repairer: auditedRepairer,
    hostConfirmer: new HostConfirmer({
      ...options,
      apps,
      authorizer,
      repairer,
      settings: options.repairs.settings,
    }),
  };
}
