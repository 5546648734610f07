import { isPodReady } from '../machinery/isPodReady';
import { matchesSelector } from '../machinery/matchesSelector';
import { ApiError, KubeObject, ObjectStore } from '../types';

const BUDGETS = 'poddisruptionbudgets';

type DeleteOptions = Parameters<ObjectStore['delete']>[3];

/**
 * Deletes a pod unless its PodDisruptionBudget allows no more disruptions.
 * Throws 429 with the PDB as the cause.
 */
export function evictPod(
  store: ObjectStore,
  namespace: string | undefined,
  name: string,
  options?: DeleteOptions,
): KubeObject {
  const pod = store.get('pods', namespace, name);
  const budget = pod && !isGone(pod) && findBudget(store, pod);
  if (budget && !mayGoUnready(pod, budget)) {
    take(store, budget, options?.dryRun);
  }
  return store.delete('pods', namespace, name, options);
}

/** Whether the pod is terminating or not Running. */
function isGone({ metadata, status }: KubeObject): boolean {
  return (
    metadata.deletionTimestamp !== undefined || status?.phase !== 'Running'
  );
}

function findBudget(
  store: ObjectStore,
  { metadata }: KubeObject,
): KubeObject | undefined {
  const [budget, ...others] = store
    .list(BUDGETS, metadata.namespace)
    .filter(({ spec }) => matchesSelector(spec.selector, metadata.labels));
  if (others.length > 0) {
    throw new ApiError(
      500,
      '',
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
    );
  }
  return budget;
}

/**
 * An unready pod can be evicted if the PDB is satisfied or sets `AlwaysAllow`.
 */
function mayGoUnready(pod: KubeObject, { spec, status }: KubeObject): boolean {
  if (isPodReady(pod)) return false;
  if (spec.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;
  const { currentHealthy, desiredHealthy } = status;
  return desiredHealthy > 0 && currentHealthy >= desiredHealthy;
}

/**
 * Decrements the allowed disruptions now, because the controller updates them
 * only later.
 */
function take(
  store: ObjectStore,
  { metadata, status }: KubeObject,
  isDryRun = false,
): void {
  const { namespace, name, generation = 0 } = metadata;
  if ((status.observedGeneration ?? 0) < generation) {
    throw refusal(
      `The disruption budget ${name} is still being processed by the server.`,
      10,
    );
  }
  if (status.disruptionsAllowed === 0) {
    const { desiredHealthy, currentHealthy } = status;
    throw refusal(
      `The disruption budget ${name} needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`,
    );
  }
  if (isDryRun) return;
  store.update(BUDGETS, namespace, name, draft => {
    draft.status.disruptionsAllowed -= 1;
  });
}

function refusal(message: string, retryAfterSeconds?: number): ApiError {
  return new ApiError(
    429,
    'TooManyRequests',
    "Cannot evict pod as it would violate the pod's disruption budget.",
    {
      causes: [{ reason: 'DisruptionBudget', message }],
      ...(retryAfterSeconds && { retryAfterSeconds }),
    },
  );
}
