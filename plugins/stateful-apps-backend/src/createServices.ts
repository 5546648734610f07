import {
  AuditorService,
  AuthService,
  LoggerService,
  PermissionsRegistryService,
  PermissionsService,
  RootConfigService,
  UserInfoService,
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
import { AccessControl } from './auth/AccessControl';
import { AppAuthorizer } from './auth/AppAuthorizer';
import { AppMatcher, AppType } from './auth/AppType';
import { DerivedOwners } from './auth/DerivedOwners';
import { EntityLinks } from './auth/EntityLinks';
import { EntityOwners } from './auth/EntityOwners';
import { KubernetesIds } from './auth/KubernetesIds';
import { OwnerCheck } from './auth/OwnerCheck';
import { AppOwners } from './auth/owners';
import { ParentGroups } from './auth/ParentGroups';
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
import { readDuration } from './lib/durationSettings';
import { AppLogs } from './logs/AppLogs';
import { ViewerTracker } from './probe/ViewerTracker';
import { AuditedRepairService } from './repair/AuditedRepairService';
import { AuthorizedRepairService } from './repair/AuthorizedRepairService';
import { createRepairs } from './repair/createRepairs';
import { DefaultRepairService } from './repair/DefaultRepairService';
import { HostConfirmer } from './repair/hosts/HostConfirmer';
import { RepairService } from './repair/RepairService';
import { RepairSettings } from './repair/settings';
import { AppLookup } from './state/AppLookup';
import { AppStore } from './state/AppStore';
import { Recreations } from './state/Recreations';
import { ClusterDirectory, InputsSource, RunLookup } from './state/sources';
import { TimelineRecorder } from './timeline/TimelineRecorder';
import { TimelineStore } from './timeline/TimelineStore';
import { FleetWatcher } from './watch/types';

/** Who owns each app, and what callers may do with it. */
export interface AppAccess {
  owners: AppOwners;
  matches: AppMatcher;
  authorizer: AppAuthorizer;
  control: AccessControl;
}

/** Without `appType`, it registers the resource type with the permission framework. */
export function createAppAccess(options: {
  appType?: AppType;
  /** Set if the grace period is unreadable. A link is permanent, so none is decided by a guess. */
  holdsLinks?: boolean;
  store: AppStore;
  settings: CreateSettings;
  knex: Knex;
  config: RootConfigService;
  auth: AuthService;
  catalog: CatalogService;
  clock: Clock;
  logger: LoggerService;
  permissions: PermissionsService;
  permissionsRegistry: PermissionsRegistryService;
  userInfo: UserInfoService;
}): AppAccess {
  const graceMs = options.holdsLinks
    ? undefined
    : readDuration(options.config, 'ownership.gracePeriod').ms;
  const entities = new EntityOwners(options);
  const ids = new KubernetesIds(options);
  const links = new EntityLinks({ ...options, entities, ids, graceMs });
  const derived = new DerivedOwners({ ...options, ids, links });
  const check = new OwnerCheck(options);
  const owners = new AppOwners({ ...options, entities, links, derived, check });
  const parents = options.config.getOptionalBoolean(
    'statefulApps.ownership.includeChildGroups',
  )
    ? new ParentGroups(options)
    : undefined;
  const control = new AccessControl({ ...options, parents });
  const appType = options.appType ?? new AppType(options.permissionsRegistry);
  const matches = appType.serve({ store: options.store, owners });
  const recreations = new Recreations(options.knex);
  const authorizer = new AppAuthorizer({
    ...options,
    owners,
    matches,
    recreations,
    control,
  });
  return { owners, matches, authorizer, control };
}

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
