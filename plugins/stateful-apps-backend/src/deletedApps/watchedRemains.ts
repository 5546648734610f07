import {
  AppRemains,
  ResourceName,
} from '@stateful-apps/backstage-plugin-common';
import {
  PodFacts,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ClusterStore, ClusterWatcher } from '../watch/types';
import { KnownApp } from './KnownApps';

/** The app's pods that run without their StatefulSet, whether or not they still name it as their owner. */
export function survivingPods(
  store: ClusterStore,
  { ref, uid, last: { setUid = uid } }: KnownApp,
): PodFacts[] {
  return [
    ...store
      .podsWithoutOwner(ref.namespace)
      .filter(it => it.name === `${ref.name}-${it.ordinal}`),
    ...(store.get('statefulsets', setUid) ? [] : store.podsOf(setUid)),
  ].filter(it => it.phase === 'Running' && !it.deletionTimestamp);
}

/**
 * The remains that the watches show, before any permission check.
 *
 * @param doomed - PVCs that count as deleted.
 */
export function watchedRemains(
  watcher: ClusterWatcher | undefined,
  app: KnownApp,
  doomed: readonly string[],
): Pick<AppRemains, 'claims' | 'volumes' | 'pods' | 'unknown'> & {
  snapshots: VolumeSnapshotFacts[];
} {
  const { namespace } = app.ref;
  const names = app.last.claims;
  const store = watcher?.store;
  const freshness = watcher?.freshness({ namespace, ignoreReconnects: true });
  const isLive = (resource: ResourceName) =>
    freshness?.some(it => it.resource === resource && it.state === 'live');
  const claims = names
    .flatMap(it => store?.find('persistentvolumeclaims', it, namespace) ?? [])
    .filter(it => !it.deletionTimestamp && !doomed.includes(it.name));
  const copies = names.flatMap(it => store?.copiesOfClaim(namespace, it) ?? []);
  const unknown: AppRemains['unknown'] = [];
  if (names.length > 0 && !isLive('persistentvolumeclaims'))
    unknown.push('claims');
  if (claims.length < names.length && !isLive('persistentvolumes'))
    unknown.push('volumes');
  if (!isLive('pods')) unknown.push('pods');
  if (names.length > 0 && !watcher?.knowsSnapshots(namespace))
    unknown.push('snapshots');
  if (names.length > 0 && !watcher?.knowsContents(namespace))
    unknown.push('snapshotContents');
  return {
    claims: claims.map(it => it.name),
    volumes: copies
      .flatMap(it => it.volumes)
      .filter(it => it.reclaimPolicy === 'Retain' && !it.deletionTimestamp)
      .map(it => it.name)
      .filter(name => !claims.some(it => it.volumeName === name)),
    pods: (store ? survivingPods(store, app) : []).map(it => it.name).sort(),
    snapshots: copies
      .flatMap(it => it.snapshots)
      // A snapshot that failed is no copy of the data.
      .filter(it => !it.deletionTimestamp && (it.isReady || !it.error)),
    unknown,
  };
}
