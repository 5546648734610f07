import { shellCommand } from '../../lib/shell';
import {
  COPY_KEYS,
  copyExpiryOf,
  copyPodName,
  SnapshotCopyView,
  StatefulSetFacts,
} from '../../model';
import { AssessContext } from '../context';

export function enterCopyCommand({
  name,
  namespace,
}: Pick<StatefulSetFacts, 'name' | 'namespace'>): string {
  return shellCommand`kubectl -n ${namespace} exec -it ${copyPodName(name)} -- sh`;
}

/** The watch on pods omits temporary pods, so a copy is known by its PVCs. */
export function snapshotCopyView({
  set,
  inputs,
}: AssessContext): SnapshotCopyView | undefined {
  const { copyClaims: claims = [] } = inputs.snapshots ?? {};
  if (claims.length === 0) return undefined;
  const { annotations = {} } = claims[0];
  const state = claims.every(it => it.phase === 'Bound')
    ? 'provisioned'
    : 'provisioning';
  const ordinal = annotations[COPY_KEYS.ordinal];
  return {
    pod: copyPodName(set.name),
    snapshot: annotations[COPY_KEYS.snapshot] ?? '',
    ordinal: /^\d{1,9}$/.test(ordinal) ? Number(ordinal) : set.startOrdinal,
    state: claims.every(it => it.deletionTimestamp) ? 'deleting' : state,
    expiresAt: new Date(Math.min(...claims.map(copyExpiryOf))).toISOString(),
    command: enterCopyCommand(set),
  };
}
