import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { statefulAppsAppReadPermission } from '@stateful-apps/backstage-plugin-common';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { AppMatcher } from '../auth/AppType';
import { AppOwners } from '../auth/owners';
import { Clock } from '../lib/clock';
import { AppStore } from '../status/AppStore';
import { AppFilter, ClusterFilter } from './requests';

/** What a caller may see. */
export interface ReaderScope {
  /** Whether the caller may read all apps. */
  whole: boolean;
  readable: AppFilter;
  couldRead: (app: AppResource) => boolean;
  mayKnow: ClusterFilter;
}

interface ScopeOptions {
  authorizer: AppAuthorizer;
  matches: AppMatcher;
  owners: AppOwners;
  store: AppStore;
}

/** @throws NotAllowedError if the caller may not read any app. */
export async function readerScope(
  options: ScopeOptions,
  credentials: BackstageCredentials,
  loadOwners = () => options.owners.load(options.store.records()),
): Promise<ReaderScope> {
  const { authorizer, matches, owners, store } = options;
  const decision = await authorizer.decide(
    statefulAppsAppReadPermission,
    credentials,
  );
  if (decision.result === AuthorizeResult.DENY) {
    throw new NotAllowedError(
      `Permission denied: cannot read stateful apps. Ask your Backstage administrator for the permission ${statefulAppsAppReadPermission.name}.`,
    );
  }
  if (decision.result === AuthorizeResult.ALLOW) {
    return {
      whole: true,
      readable: () => true,
      couldRead: () => true,
      mayKnow: () => true,
    };
  }
  await loadOwners();
  const couldRead = (app: AppResource) => matches(decision, app);
  const readable: AppFilter = record =>
    couldRead({ ref: record.view.ref, owners: owners.of(record) });
  // A cluster is visible if the caller may read one of its apps, or any app that it could have.
  const mayKnow: ClusterFilter = cluster => {
    if (cluster === undefined) return false;
    if (couldRead({ ref: { cluster, namespace: '', name: '' }, owners: [] }))
      return true;
    for (const record of store.records()) {
      if (record.view.ref.cluster === cluster && readable(record)) return true;
    }
    return false;
  };
  return { whole: false, readable, couldRead, mayKnow };
}

/** How long the scopes of all users share one load of the fleet's owners. */
const SHARED_LOAD_MS = 10_000;

/**
 * Scopes for the list of an entity's apps, which loads their owners itself.
 * The fleet's owners then only decide which clusters are visible.
 */
export class EntityScopes {
  #load?: { at: number; done: Promise<void> };

  constructor(private readonly options: ScopeOptions & { clock: Clock }) {}

  async of(credentials: BackstageCredentials): Promise<ReaderScope> {
    const scope = await readerScope(this.options, credentials, () =>
      this.#loadOwners(),
    );
    // Each answer can take a search of the whole fleet.
    const known = new Map<string | undefined, boolean>();
    const mayKnow: ClusterFilter = cluster => {
      if (!known.has(cluster)) known.set(cluster, scope.mayKnow(cluster));
      return known.get(cluster)!;
    };
    return { ...scope, mayKnow };
  }

  #loadOwners(): Promise<void> {
    const { owners, store, clock } = this.options;
    const at = clock.elapsed();
    if (!this.#load || this.#load.at + SHARED_LOAD_MS <= at)
      this.#load = { at, done: owners.load(store.records()) };
    return this.#load.done;
  }
}
