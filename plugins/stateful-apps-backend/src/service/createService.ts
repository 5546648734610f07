import {
  AuditorService,
  AuthService,
  LoggerService,
  PermissionsRegistryService,
  PermissionsService,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import { readDurationFromConfig } from '@backstage/config';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { durationToMilliseconds } from '@backstage/types';
import {
  CreateGateway,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import { Knex } from 'knex';
import { Clock } from '../clock';
import {
  AppCreator,
  CreateSettings,
  DefaultAppCreator,
  findLeftOwnership,
} from '../create';
import { HistoryStore } from '../history';
import { AppLogs } from '../logs';
import { Interest } from '../probe';
import {
  createRepairs,
  DefaultRepairer,
  Repairer,
  RepairSettings,
} from '../repair';
import { AppLookup, AppStore, ClusterDirectory, InputsSource } from '../state';
import { TimelineKeeper, TimelineStore } from '../timeline';
import { FleetWatcher } from '../watch/types';
import { AuditedAppCreator } from './AuditedAppCreator';
import { AuditedRepairer } from './AuditedRepairer';
import { AuditedStatefulAppsService } from './AuditedStatefulAppsService';
import { AuthorizedAppCreator } from './AuthorizedAppCreator';
import { AuthorizedRepairer } from './AuthorizedRepairer';
import { AuthorizedStatefulAppsService } from './AuthorizedStatefulAppsService';
import { DefaultStatefulAppsService } from './DefaultStatefulAppsService';
import { AppEntities } from './AppEntities';
import { AppOwners } from './AppOwners';
import { AppRights } from './AppRights';
import { CreateAdmission } from './CreateAdmission';
import { EntityLinks } from './EntityLinks';
import { EntityOwners } from './EntityOwners';
import { RecordedAppCreator } from './RecordedAppCreator';
import { AppMatcher, registerApps } from './registerApps';
import { StatefulAppsService } from './StatefulAppsService';

const GRACE_KEY = 'statefulApps.ownership.gracePeriod';

/** Who owns each app, and what callers may do with it. */
export interface AppAccess {
  owners: AppOwners;
  matches: AppMatcher;
  rights: AppRights;
}

/** Registers the resource type with the permission framework, so call it once. */
export function createAppAccess(options: {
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
}): AppAccess {
  const graceMs = durationToMilliseconds(
    options.config.has(GRACE_KEY)
      ? readDurationFromConfig(options.config, { key: GRACE_KEY })
      : { minutes: 10 },
  );
  const entities = new EntityOwners(options);
  const links = new EntityLinks({ ...options, entities, graceMs });
  const owners = new AppOwners({ ...options, entities, links });
  const matches = registerApps({ ...options, owners });
  const rights = new AppRights({ ...options, owners, matches });
  return { owners, matches, rights };
}

/** What reads and what writes, each with its decorators, from the outside in: audit, permission, answers. What writes is recorded in between. */
export function createService(options: {
  store: AppStore;
  clusters: ClusterDirectory;
  inputs: InputsSource;
  fleet: Pick<FleetWatcher, 'clusters' | 'listed'>;
  createGateway: CreateGateway;
  repairGateway: RepairGateway;
  settings: CreateSettings;
  repairs: ReturnType<typeof createRepairs> & { settings: RepairSettings };
  crypto: Crypto;
  history: HistoryStore;
  timeline: TimelineKeeper;
  timelines: TimelineStore;
  logs: AppLogs;
  interest: Interest;
  auditor: AuditorService;
  auth: AuthService;
  catalog: CatalogService;
  clock: Clock;
  logger: LoggerService;
  permissions: PermissionsService;
  /** Whether a policy is asked at all. */
  isPolicyAsked: boolean;
  access: AppAccess;
}): {
  service: StatefulAppsService;
  creator: AppCreator;
  repairer: Repairer;
} {
  const { owners, matches, rights } = options.access;
  const apps = new AppLookup(options);
  const service = new AuthorizedStatefulAppsService({
    ...options,
    owners,
    matches,
    rights,
    inner: new DefaultStatefulAppsService({
      ...options,
      apps,
      entities: new AppEntities(options),
    }),
  });
  const repairer = new AuthorizedRepairer({
    ...options,
    rights,
    settings: options.repairs.settings,
    inner: new DefaultRepairer({ ...options, ...options.repairs, apps }),
  });
  const creator = new AuthorizedAppCreator({
    ...options,
    owners,
    matches,
    rights,
    admission: new CreateAdmission({ ...options, owners, rights }),
    ownershipOfLeft: ref => findLeftOwnership(options.createGateway, ref),
    inner: new RecordedAppCreator({
      ...options,
      inner: new DefaultAppCreator({
        ...options,
        gateway: options.createGateway,
      }),
    }),
  });
  return {
    service: new AuditedStatefulAppsService({ ...options, inner: service }),
    creator: new AuditedAppCreator({ ...options, inner: creator }),
    repairer: new AuditedRepairer({ ...options, inner: repairer }),
  };
}
