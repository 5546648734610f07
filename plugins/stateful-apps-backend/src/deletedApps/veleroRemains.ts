import { AppRemains } from '@stateful-apps/backstage-plugin-common';
import { veleroRestores } from '@stateful-apps/engine/status';
import { ClusterWatcher } from '../watch/types';
import { KnownApp } from './KnownApps';

/**
 * The Velero Backups with the PVCs that an app no longer has.
 *
 * @param kept - The PVCs that remain.
 */
export function veleroRemains(
  watcher: ClusterWatcher | undefined,
  { ref: { namespace }, last, deletedAt }: KnownApp,
  kept: readonly string[],
  now: number,
): Pick<AppRemains, 'restores'> & { isUnknown?: boolean } {
  const names = last.claims.filter(it => !kept.includes(it));
  const velero = names.length > 0 && watcher?.tools.velero(namespace, names);
  if (!watcher || !velero) return {};
  const { store } = watcher;
  const lost = names.map(name => ({
    name,
    uids: last.claimUids ?? [],
    since: last.claimsSince ?? last.createdAt,
    until: deletedAt ?? new Date(now).toISOString(),
  }));
  // Namespaces are not watched, so only their contents show that they are gone.
  const isEmptied =
    kept.length === 0 &&
    store.setsIn(namespace).length + store.servicesIn(namespace).length === 0;
  const restores = veleroRestores(velero.records, lost, {
    namespace,
    now,
    isEmptied,
  });
  return {
    ...(restores.length > 0 && { restores }),
    isUnknown: Boolean(velero.unreadable),
  };
}
