import { ClusterStore, StoreEvent } from './types';
import { WatchFailure } from './WatchFailure';

/** With the watch's backoff, about two minutes. The garbage collector can be down too. */
const MAX_DOUBTS = 8;

/**
 * Wraps `apply`, and rejects a list that lacks a StatefulSet which still owns a
 * running pod. A deletion would have ended or orphaned that pod, so a proxy may
 * have filtered the list. The reflector then keeps its data and lists again.
 */
export function distrustMissingSets(
  store: ClusterStore,
  apply: (event: StoreEvent) => void,
): (event: StoreEvent) => void {
  /** Consecutive rejections, by the namespace of the list. */
  const doubts = new Map<string | undefined, number>();
  return event => {
    if (event.type === 'retain') {
      const { uids, namespace } = event;
      const count = doubts.get(namespace) ?? 0;
      const isDoubtful = [...store.all('statefulsets')].some(
        set =>
          !uids.has(set.uid) &&
          set.namespace === (namespace ?? set.namespace) &&
          store
            .podsOf(set.uid)
            .some(pod => pod.phase === 'Running' && !pod.deletionTimestamp),
      );
      if (isDoubtful && count < MAX_DOUBTS) {
        doubts.set(namespace, count + 1);
        throw new WatchFailure(
          'malformed',
          'list',
          'The list lacks a StatefulSet whose pods are still running.',
        );
      }
      doubts.delete(namespace);
    }
    apply(event);
  };
}
