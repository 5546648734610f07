import {
  ClaimFacts,
  setNameOfClaim,
} from '@stateful-apps/backstage-plugin-common';
import { ClusterStore } from '../watch/types';

/** PVCs whose names point to a StatefulSet that does not exist. */
export interface UnclaimedGroup {
  namespace: string;
  name: string;
  claims: ClaimFacts[];
}

/** Groups such PVCs by StatefulSet. A pod that the watch leaves out may still mount them. */
export function findUnclaimed(
  store: ClusterStore,
  filter: { namespace?: string; name?: string },
): UnclaimedGroup[] {
  const isWanted = ({ namespace }: { namespace?: string }) =>
    (filter.namespace ?? namespace) === namespace;
  const claimed = new Set(
    [...store.all('statefulsets')]
      .filter(isWanted)
      .flatMap(set => store.claimsNamedAfter(set)),
  );
  const groups = new Map<string, UnclaimedGroup>();
  for (const claim of store.all('persistentvolumeclaims')) {
    const { namespace = '', deletionTimestamp } = claim;
    if (!isWanted(claim) || claimed.has(claim) || deletionTimestamp) continue;
    const name = setNameOfClaim(claim, filter.name);
    if (!name || name !== (filter.name ?? name)) continue;
    if (store.find('statefulsets', name, namespace)) continue;
    const key = `${namespace}/${name}`;
    const group = groups.get(key) ?? { namespace, name, claims: [] };
    group.claims.push(claim);
    groups.set(key, group);
  }
  return [...groups.values()];
}
