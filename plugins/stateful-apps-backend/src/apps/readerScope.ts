import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { statefulAppsAppReadPermission } from '@stateful-apps/backstage-plugin-common';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { AppMatcher } from '../auth/AppType';
import { AppOwners } from '../auth/owners';
import { AppStore } from '../state/AppStore';
import { AppFilter, ClusterFilter } from './StatefulAppsService';

/** What a caller may see. */
export interface ReaderScope {
  /** Whether the caller may read all apps. */
  whole: boolean;
  readable: AppFilter;
  couldRead: (app: AppResource) => boolean;
  mayKnow: ClusterFilter;
}

/** @throws NotAllowedError if the caller may not read any app. */
export async function readerScope(
  options: {
    authorizer: AppAuthorizer;
    matches: AppMatcher;
    owners: AppOwners;
    store: AppStore;
  },
  credentials: BackstageCredentials,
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
  await owners.load(store.records());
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

/** The same scope, which searches the fleet only once for each cluster. */
export function withFixedClusters(scope: ReaderScope): ReaderScope {
  const known = new Map<string | undefined, boolean>();
  const mayKnow: ClusterFilter = cluster => {
    if (!known.has(cluster)) known.set(cluster, scope.mayKnow(cluster));
    return known.get(cluster)!;
  };
  return { ...scope, mayKnow };
}
