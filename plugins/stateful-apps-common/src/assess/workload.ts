import { DisruptionBudgetFacts, StatefulSetFacts } from '../model';

/** Whether only Kubernetes reports on the app: it is not Consul or nginx, and has no member health. @internal */
export function isOpaque({ app }: StatefulSetFacts): boolean {
  return app.kind === 'other' && !app.provider;
}

/** Whether a new pod counts as available before its app has started. @internal */
export function isUnpaced(set: StatefulSetFacts): boolean {
  return (
    isOpaque(set) &&
    set.workload?.hasReadinessCheck === false &&
    set.minReadySeconds === 0
  );
}

/**
 * The quorum that an app's image or peer list suggests. The peer list outlasts
 * a scale-down, so it counts even if fewer replicas are left.
 *
 * @returns the number of voters, and a clause that gives the reason.
 *
 * @internal
 */
export function apparentQuorum(
  set: StatefulSetFacts,
): { voters: number; because: string } | undefined {
  const { image, peers = 0, replication } = set.workload ?? {};
  const voters = Math.max(peers, set.replicas);
  if (!isOpaque(set) || voters < 2) return undefined;
  if (replication)
    return replication === 'quorum'
      ? { voters, because: 'The StatefulSet is annotated as a quorum' }
      : undefined;
  if (image?.replication === 'quorum')
    return {
      voters,
      because: `${image.name} usually needs a majority of its replicas`,
    };
  if (
    peers === 0 ||
    image?.replication === 'independent' ||
    image?.replication === 'follower'
  )
    return undefined;
  return {
    voters,
    because: `The pod template lists ${peers} replicas as peers, so they probably form a quorum`,
  };
}

/** Whether the replicas of an app other than Consul vote, or seem to. @internal */
export function formsQuorum(set: StatefulSetFacts): boolean {
  return Boolean(set.app.provider ?? apparentQuorum(set));
}

/** The setting by which a PodDisruptionBudget allows no disruption even if all pods are ready. @internal */
export function permanentLimit(
  { minAvailable = '0', maxUnavailable, expectedPods }: DisruptionBudgetFacts,
  { replicas }: StatefulSetFacts,
): string | undefined {
  if (maxUnavailable)
    return parseInt(maxUnavailable, 10) === 0
      ? `maxUnavailable: ${maxUnavailable}`
      : undefined;
  const pods = Math.max(expectedPods ?? 0, replicas);
  const value = parseInt(minAvailable, 10);
  const needed = minAvailable.endsWith('%')
    ? Math.ceil((pods * value) / 100)
    : value;
  return needed >= pods
    ? `minAvailable: ${minAvailable} with ${pods} ${
        pods === 1 ? 'pod' : 'pods'
      }`
    : undefined;
}
