import {
  AuthService,
  LoggerService,
  PermissionsRegistryService,
  PermissionsService,
  RootConfigService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { readDuration } from '../lib/durationSettings';
import { AppStore } from '../status/AppStore';
import { Recreations } from '../status/Recreations';
import { AccessControl } from './AccessControl';
import { AppAuthorizer } from './AppAuthorizer';
import { AppMatcher, AppType } from './AppType';
import { DerivedOwners } from './DerivedOwners';
import { EntityLinks } from './EntityLinks';
import { EntityOwners } from './EntityOwners';
import { KubernetesIds } from './KubernetesIds';
import { OwnerCheck } from './OwnerCheck';
import { AppOwners, CreationScope } from './owners';
import { ParentGroups } from './ParentGroups';

/** Who owns each app, and what callers may do with it. */
export interface AppAccess {
  owners: AppOwners;
  matches: AppMatcher;
  authorizer: AppAuthorizer;
  control: AccessControl;
  /** Whether `permission.enabled` is true. */
  isPolicyAsked: boolean;
}

/** Without `appType`, it registers the resource type with the permission framework. */
export function createAppAccess(options: {
  appType?: AppType;
  /** Set if the grace period is unreadable. A link is permanent, so none is decided by a guess. */
  holdsLinks?: boolean;
  store: AppStore;
  settings: CreationScope;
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
    : readDuration(options.config, 'ownership.gracePeriod');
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
  const isPolicyAsked =
    options.config.getOptionalBoolean('permission.enabled') === true;
  return { owners, matches, authorizer, control, isPolicyAsked };
}
