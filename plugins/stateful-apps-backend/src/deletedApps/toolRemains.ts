import { AppRemains } from '@stateful-apps/backstage-plugin-common';
import { toolRestores } from '@stateful-apps/engine/protection';
import { findToolCopies } from '@stateful-apps/engine/status';
import { ClusterWatcher } from '../watch/types';
import { KnownApp } from './KnownApps';

/**
 * Other tools' backups with an app's PVCs.
 *
 * @param kept - The PVCs that remain.
 */
export function toolRemains(
  watcher: ClusterWatcher | undefined,
  { ref: { namespace, name: app }, last, deletedAt }: KnownApp,
  kept: readonly string[],
  now: number,
): Pick<AppRemains, 'restores'> & { isUnknown?: boolean } {
  const names = last.claims;
  if (names.length === 0 || !watcher?.tools) return {};
  const { copies, isUnknown } = watcher.tools.copiesOf(namespace, names);
  const lost = names.map(name => {
    const pod = `${app}-${name.split('-').at(-1)}`;
    const { uid } =
      watcher.store.find('persistentvolumeclaims', name, namespace) ?? {};
    return {
      name,
      mayBeCsi: true,
      ...(uid && kept.includes(name) && { present: { uid, pods: [] } }),
      uids: last.claimUids ?? [],
      since: last.claimsSince ?? last.createdAt,
      until: deletedAt ?? new Date(now).toISOString(),
      ...(name.endsWith(`-${pod}`) && { pod }),
    };
  });
  const restores = toolRestores(namespace, findToolCopies(copies, lost, now));
  return { ...(restores.length > 0 && { restores }), isUnknown };
}
