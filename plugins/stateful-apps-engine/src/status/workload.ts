import {
  AppDescription,
  DescriptionSource,
  DisruptionBudgetFacts,
  ImageTraits,
  NodeFacts,
  StatefulSetFacts,
} from '../common';

/** Whether only Kubernetes reports on the app: it is not Consul or nginx, and has no member health. */
export function isOpaque({ app }: StatefulSetFacts): boolean {
  return app.kind === 'other' && !app.provider;
}

/** Whether nothing shows which replicas have which data: the app is opaque, or its provider does not declare `hasAllData`. */
export function isDataOpaque({ app }: StatefulSetFacts): boolean {
  return app.kind === 'other' && !app.provider?.hasAllData;
}

/** Whether a new pod counts as available before its app has started. */
export function isUnpaced(set: StatefulSetFacts): boolean {
  return (
    isOpaque(set) &&
    set.workload?.hasReadinessCheck === false &&
    set.minReadySeconds === 0
  );
}

/** How the replicas of a StatefulSet relate. */
export interface Replication extends Pick<AppDescription, 'votes' | 'data'> {
  /**
   * - `inside`: the replicas copy one of them.
   * - `outside`: they copy a server of another StatefulSet.
   * - `possible`: the app has one writer, but nothing shows that others copy it.
   */
  primary?: 'inside' | 'outside' | 'possible';
}

function factsOf(
  {
    replication,
    hasShards,
    hasOwnPrimary,
  }: Pick<ImageTraits, 'hasShards' | 'hasOwnPrimary'> & {
    replication?: string;
  },
  source: DescriptionSource,
): Replication {
  const votes = { value: replication === 'quorum', source };
  const data = (value: 'all' | 'own' | 'part') => ({
    value: hasShards ? 'part' : value,
    source,
  });
  if (replication === 'quorum') return { votes, data: data('all') };
  if (replication === 'independent') return { votes, data: data('own') };
  if (replication === 'follower')
    return {
      votes,
      data: data('all'),
      primary: hasOwnPrimary ? 'inside' : 'outside',
    };
  if (replication === 'primary')
    return source === 'image'
      ? { primary: 'possible' }
      : { votes, data: data('all'), primary: 'inside' };
  return replication || hasShards ? { data: data('part') } : {};
}

/**
 * What a StatefulSet alone suggests about replication, guesses included. An
 * annotation or its default outranks the image, and a peer list shows only votes.
 * `replicationEvidence` tells which of these facts can be relied on.
 */
export function apparentReplication({
  app,
  workload,
}: StatefulSetFacts): Replication {
  if (app.kind === 'consul' || app.provider?.hasAllData)
    return factsOf({ replication: 'quorum' }, 'app');
  const { image = {}, peers, configured } = workload ?? {};
  const stated = factsOf(
    workload ?? {},
    configured?.includes('replication') ? 'config' : 'annotation',
  );
  const known = factsOf(
    app.kind === 'web' ? { replication: 'independent' } : image,
    'image',
  );
  return {
    ...(stated.data ? stated : known),
    votes:
      (app.provider && { value: true, source: 'app' }) ??
      stated.votes ??
      known.votes ??
      (peers ? { value: true, source: 'template' } : undefined),
  };
}

/** Whether an operator has stated a fact, which then outranks what the pods show. */
export function isStated(
  fact: { source: DescriptionSource } | undefined,
): boolean {
  return fact?.source === 'annotation' || fact?.source === 'config';
}

/**
 * The quorum that an app's image or peer list suggests. The peer list outlasts
 * a scale-down, so it counts even if fewer replicas are left.
 *
 * @returns the number of voters, and a clause that gives the reason.
 */
export function apparentQuorum(
  set: StatefulSetFacts,
): { voters: number; because: string } | undefined {
  const { image, peers = 0 } = set.workload ?? {};
  const { votes } = apparentReplication(set);
  const voters = Math.max(peers, set.replicas);
  if (!isDataOpaque(set) || voters < 2 || !votes?.value) return undefined;
  const because = {
    app: 'The members vote',
    annotation: 'The StatefulSet is annotated as a quorum',
    config: 'statefulApps.images describes the image as a quorum',
    image: `${image?.name} usually needs a majority of its replicas`,
    template: `The pod template lists ${peers} replicas as peers, so they probably form a quorum`,
  }[votes.source];
  return { voters, because };
}

/** Whether the replicas of an app other than Consul vote, or seem to. */
export function appearsToVote(set: StatefulSetFacts): boolean {
  return Boolean(set.app.provider ?? apparentQuorum(set));
}

/** The setting by which a PodDisruptionBudget allows no disruption even if all pods are ready. */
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
    ? `minAvailable: ${minAvailable} with ${pods} ${pods === 1 ? 'pod' : 'pods'}`
    : undefined;
}

/** Why a PDB allows no disruption however many pods are ready, and the fix, if Kubernetes cannot count them. */
export function describeFailedCount({
  name,
  syncError,
}: DisruptionBudgetFacts): { sentence: string; remedy: string } | undefined {
  if (!syncError) return undefined;
  return {
    sentence: `PodDisruptionBudget ${name} allows no disruption, because Kubernetes cannot count its pods: “${syncError}”.`,
    remedy: 'Narrow its selector to the pods of this StatefulSet.',
  };
}

/** Warns of kubernetes/kubernetes#130909, unless a kubelet shows that the control plane has the fix. */
export function whyPauseIsIgnored(
  set: StatefulSetFacts,
  nodes: readonly NodeFacts[],
): string | undefined {
  const { consul } = set.app;
  const isPaced = consul
    ? consul.waitsForVote
    : set.workload?.hasReadinessCheck;
  const minors = nodes.flatMap(it => it.kubeletMinor ?? []);
  if (
    isPaced ||
    set.podManagementPolicy !== 'Parallel' ||
    set.minReadySeconds === 0 ||
    set.replicas < 2 ||
    minors.some(it => it >= 34)
  )
    return undefined;
  return `Kubernetes before 1.34 ignores minReadySeconds in a rollout with podManagementPolicy Parallel${
    minors.length > 0 ? `, and the nodes run 1.${Math.max(...minors)}` : ''
  }. Add ${
    consul
      ? 'the probe that waits for the vote (recommendation ReadyBeforeVoting)'
      : 'a readiness probe'
  } first.`;
}
