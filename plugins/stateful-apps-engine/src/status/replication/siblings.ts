import {
  AppInputs,
  hasNodeAffinity,
  majorityOf,
  matchesLabels,
  PersistentVolumeFacts,
  PodFacts,
  RELEASE_LABELS,
  SiblingFacts,
  StatefulSetFacts,
} from '../../common';
import { AssessContext } from '../context';
import { isReady } from '../identityState';
import { classifyVolumes } from '../volumes/classifyVolumes';
import { isDataOpaque, isStated, apparentReplication } from '../workload';
import { selects, servicesOf } from './selectors';

/** A PodDisruptionBudget can cover a whole namespace. */
const MAX_SIBLINGS = 50;

/** The labels by which StatefulSets can be siblings without a common selector. */
export const GROUP_LABELS = ['cluster-name', ...RELEASE_LABELS];

type Labels = PodFacts['labels'];

/** Whether a StatefulSet names a Service or pod of another in its release. A client has another image. */
function names(
  from: StatefulSetFacts,
  to: StatefulSetFacts,
  among: 'hosts' | 'primaries',
): boolean {
  const { links } = from.workload ?? {};
  return (
    links !== undefined &&
    links.image === to.workload?.links?.image &&
    RELEASE_LABELS.every(
      key => from.templateLabels[key] === to.templateLabels[key],
    ) &&
    links[among].some(
      host =>
        host !== from.serviceName &&
        [host, host.replace(/-\d+$/, '')].some(
          it => it === to.name || it === to.serviceName,
        ),
    )
  );
}

function lacksOf(set: StatefulSetFacts): SiblingFacts['lacks'] {
  if (
    set.claimTemplates.length > 0 ||
    set.templateVolumes.some(it => it.claimName)
  )
    return undefined;
  const { byVolume, inContainer } = classifyVolumes(set, {
    volumes: set.templateVolumes,
    mounts: set.templateMounts,
  });
  return inContainer || [...byVolume.values()].some(it => it.holdsData)
    ? 'claim'
    : 'data';
}

/** The siblings that share the app's votes or its data. */
export function sharingSiblings({ inputs }: AssessContext): SiblingFacts[] {
  return (inputs.siblings ?? []).filter(
    it => it.quorumBy || it.role || it.sharesPrimary,
  );
}

/**
 * The StatefulSets that share a client Service, a PodDisruptionBudget, a peer list or their data with an app.
 *
 * @param sets - The candidates in its namespace, with the app itself.
 * @internal
 */
export function findSiblings(
  app: Pick<
    AppInputs,
    'statefulSet' | 'pods' | 'service' | 'services' | 'disruptionBudgets'
  >,
  sets: readonly StatefulSetFacts[],
  podsOf: (set: StatefulSetFacts) => PodFacts[],
): SiblingFacts[] {
  if (sets.length < 2) return [];
  const { statefulSet: set, pods } = app;
  const own = [set.templateLabels, ...pods.map(it => it.labels)];
  const shared = [
    ...[app.service ?? [], app.services ?? []]
      .flat()
      .filter(it => !it.headless)
      .map(it => (labels: Labels) => selects(it, labels)),
    ...app.disruptionBudgets.map(
      it => (labels: Labels) => matchesLabels(it, labels),
    ),
  ].filter(matches => own.some(matches));
  const { peerSets, image, links } = set.workload ?? {};
  const isPatroni = pods.some(it => it.patroni);
  if (shared.length === 0 && !peerSets && !isPatroni && !links) return [];
  // Each Citus group has its own primary.
  const scopeOf = ({ templateLabels, serviceName, name }: StatefulSetFacts) =>
    [
      templateLabels['cluster-name'] ?? (serviceName || name),
      templateLabels['citus-group'],
    ].join();
  return sets
    .flatMap((other): SiblingFacts[] => {
      if (other.name === set.name) return [];
      const others = podsOf(other);
      const isPeer = peerSets?.some(it => it.name === other.name);
      const isLinked = names(set, other, 'hosts') || names(other, set, 'hosts');
      const sharesPrimary =
        isPatroni &&
        scopeOf(other) === scopeOf(set) &&
        others.some(it => it.patroni);
      if (
        !isPeer &&
        !isLinked &&
        !sharesPrimary &&
        !shared.some(
          matches =>
            matches(other.templateLabels) ||
            others.some(it => matches(it.labels)),
        )
      )
        return [];
      // The shards of one database run the same image, but vote apart behind their own Services.
      const isSameImage =
        (other.serviceName === set.serviceName || isLinked) &&
        [set, other].every(it => {
          const { votes } = apparentReplication(it);
          return votes?.value && (votes.source === 'image' || isStated(votes));
        }) &&
        other.workload?.image?.name === image?.name;
      const lacks = lacksOf(other);
      const role =
        lacks !== 'data' &&
        lacksOf(set) !== 'data' &&
        ((names(set, other, 'primaries') && 'primary') ||
          (names(other, set, 'primaries') && 'replica'));
      return [
        {
          name: other.name,
          replicas: other.replicas,
          ready: others.filter(it => isReady(it) && !it.deletionTimestamp),
          ...((isPeer || isSameImage) && {
            quorumBy: isPeer ? 'peers' : 'image',
          }),
          ...(sharesPrimary && { sharesPrimary }),
          ...(role && {
            role,
            isCopy: (role === 'primary' ? set : other).workload?.links?.isCopy,
          }),
          ...(lacks && { lacks }),
        },
      ];
    })
    .sort(
      (a, b) =>
        Number(!a.quorumBy) - Number(!b.quorumBy) || (a.name < b.name ? -1 : 1),
    )
    .slice(0, MAX_SIBLINGS);
}

/** The ready pods of a sibling that are behind a client Service of the app or, with `countsVoters`, that vote with it and have data. */
export function servingPods(
  context: AssessContext,
  { ready, quorumBy, lacks }: SiblingFacts,
  countsVoters: boolean,
): number {
  if (countsVoters && quorumBy && lacks !== 'data') return ready.length;
  const services = servicesOf(context).filter(
    it => !it.headless && selects(it, context.set.templateLabels),
  );
  return ready.filter(pod => services.some(it => selects(it, pod.labels)))
    .length;
}

/** The ready pods of siblings that appear to serve the app's clients. */
export function servingElsewhere(context: AssessContext): number {
  return (context.inputs.siblings ?? []).reduce(
    (sum, it) => sum + servingPods(context, it, true),
    0,
  );
}

/** Says how many pods still serve while `ready` of the app's own do. `undefined` if no sibling serves. */
export function describeSharedService(
  context: AssessContext,
  ready: number,
  before: number,
): string | undefined {
  const others = servingElsewhere(context);
  return others > 0
    ? `With its sibling StatefulSets, ${ready + others} of ${before + others} pods ${ready + others === 1 ? 'stays' : 'stay'} ready.`
    : undefined;
}

/** Why a quorum that spans siblings has no majority while only `ready` of the app's own pods run. */
export function whyNoSharedMajority(
  { set, inputs }: AssessContext,
  ready: number,
): string | undefined {
  const voting = (inputs.siblings ?? []).filter(it => it.quorumBy);
  const { peerSets } = set.workload ?? {};
  if (
    voting.length === 0 ||
    !isDataOpaque(set) ||
    apparentReplication(set).votes?.value === false
  )
    return undefined;
  const sizes =
    peerSets ??
    [set, ...voting].map(it => ({
      name: it.name,
      pods: Math.max(it.replicas, 1),
    }));
  const voters = sizes.reduce((sum, it) => sum + it.pods, 0);
  const left = voting.reduce((sum, it) => sum + it.ready.length, ready);
  if (left >= majorityOf(voters) || voters < 3) return undefined;
  const counts = voting
    .map(it => `${it.name} (${it.ready.length} ready)`)
    .join(', ');
  return `${set.name} probably forms one quorum with ${counts}. With only ${left} ready, writes may stop.`;
}

/** Whether an evicted pod with these volumes can run on another node. `undefined` if that depends on the other nodes. @internal */
export function canMove(
  { separation, placement }: StatefulSetFacts,
  volumes: ReadonlyArray<PersistentVolumeFacts | undefined>,
): boolean | undefined {
  if (volumes.some(it => it?.pinnedToNodes?.length === 1)) return false;
  const isBound =
    placement?.unmodeled ||
    placement?.nodeTerms?.flat().some(it => it.key !== 'kubernetes.io/os') ||
    separation?.rules.some(it => it.required) ||
    volumes.some(it => !it || hasNodeAffinity(it));
  return isBound ? undefined : true;
}
