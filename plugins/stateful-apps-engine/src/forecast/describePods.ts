import {
  ANNOTATION_REPLICATION,
  Forecast,
  ForecastOutcome,
  isClearedWithPod,
  majorityOf,
  nameVolumes,
  VolumeView,
} from '../common';
import { IdentitySlot } from '../status/context';
import { describeApp } from '../status/losses/copies';
import { drainOf } from '../status/placement/nodeDrain';
import {
  losesMemory,
  replicationEvidence,
} from '../status/replication/description';
import { assessPatroni } from '../status/replication/patroni';
import { describeLostServices, roleOf } from '../status/replication/roles';
import {
  hasSoleServer,
  othersKeepServing,
  remainingServers,
} from '../status/replication/service';
import {
  describeSharedService,
  servingElsewhere,
  sharingSiblings,
  whyNoSharedMajority,
} from '../status/replication/siblings';
import { whyNoSuccessor } from '../status/replication/succession';
import { areVolumesTheData } from '../status/volumes/volumeViews';
import { apparentQuorum, isOpaque } from '../status/workload';
import { describeHostPaths } from './hostPaths';
import { stoppedData, stopsUnlistedData } from './memberData';
import { reportNoReturn, Simulation } from './simulation/Simulation';
import { describeScratch, pluralizeVerb } from './wording';

/** The volumes of the stopped pods that are cleared, and are not known to hold the data. */
function clearedVolumes(
  simulation: Simulation,
  content: VolumeView['content'],
): VolumeView[] {
  return [...simulation.stopped]
    .flatMap(ordinal => simulation.identity(ordinal)?.volumes ?? [])
    .filter(it => it.content === content && isClearedWithPod(it));
}

export function stoppedSlots({ subject, stopped }: Simulation): IdentitySlot[] {
  return subject.context.slots.filter(it => stopped.has(it.ordinal));
}

/** Why stopping the pods may lose data that their volumes would keep. */
function lostWrites(simulation: Simulation): string | undefined {
  const { context } = simulation.subject;
  const slots = stoppedSlots(simulation);
  const { image } = context.set.workload ?? {};
  if (image && losesMemory(context, slots))
    return `${image.name} saves nothing to disk, so the data in its memory is lost.`;
  const { lost } = stoppedData(simulation);
  if (lost) return lost;
  // A rollout stops every pod, but one at a time.
  const groups =
    slots.length === context.slots.length ? slots.map(it => [it]) : [slots];
  return groups.map(it => whyNoSuccessor(context, it)).find(Boolean)?.sentence;
}

/** Whether some pods stop while others stay ready. */
function isPartlyStopped({
  subject,
  stopped,
  fewestReady,
}: Simulation): boolean {
  return (
    stopped.size > 0 &&
    remainingServers(subject.context, fewestReady, true).left > 0
  );
}

/** What the clients get while pods stop briefly. Empty if service stops, or if the app has a quorum. */
export function describeInterruption(
  simulation: Simulation,
): Pick<Forecast, 'staysAvailable' | 'mayStayAvailable'> {
  const { context, view } = simulation.subject;
  const slots = stoppedSlots(simulation);
  if (view.quorum) return {};
  if (othersKeepServing(context, slots, simulation.fewestReady))
    return { staysAvailable: true };
  return isPartlyStopped(simulation) && !hasSoleServer(context, slots)
    ? { mayStayAvailable: true }
    : {};
}

/** Names the annotation that a promise of service requires, if nothing shows how the replicas relate. */
export function describeMissingEvidence(
  simulation: Simulation,
): string | undefined {
  return isOpaque(simulation.set) &&
    isPartlyStopped(simulation) &&
    !replicationEvidence(simulation.subject.context).known.data
    ? `How the app itself reacts is unknown: the annotation ${ANNOTATION_REPLICATION} (quorum, primary, shards or independent) settles whether the other replicas can serve.`
    : undefined;
}

/** The caveat of an app whose remaining replicas have only a part of the data. */
function missingShards(simulation: Simulation): string | undefined {
  const { data } = describeApp(simulation.subject.context);
  const mayBeSharded = simulation.subject.members
    ? stopsUnlistedData(simulation) && data?.value !== 'all'
    : data?.value === 'part';
  return isPartlyStopped(simulation) && mayBeSharded
    ? 'Data that is only on a stopped pod is unavailable.'
    : undefined;
}

/** The caveat of a forecast that leaves only a minority of replicas whose votes are unknown. */
function doubtfulMajority({
  subject: { context },
  fewestReady,
}: Simulation): string | undefined {
  const { left, isMajority } = remainingServers(context, fewestReady, true);
  const { known, apparent } = replicationEvidence(context);
  return left === 0 ||
    isMajority ||
    known.votes ||
    apparent.data?.value === 'own'
    ? undefined
    : 'If the app needs a majority of its replicas, writes stop.';
}

/** Why an app whose quorum cannot be counted may have none. */
function lostMajority({
  set,
  fewestReady,
  replicas,
  subject: { context },
}: Simulation): string | undefined {
  const shared = whyNoSharedMajority(context, fewestReady);
  const voters = sharingSiblings(context).reduce(
    (sum, it) => sum + (it.quorumBy ? it.replicas : 0),
    0,
  );
  if (shared || assessPatroni(context) || (voters > 0 && fewestReady > 0))
    return shared;
  const quorum = apparentQuorum(set);
  if (!quorum || replicas === 0 || fewestReady >= majorityOf(quorum.voters))
    return undefined;
  return `${quorum.because}. With ${fewestReady} of ${quorum.voters} ready, writes may stop.`;
}

/** The outcome of a scenario that Kubernetes completes, if the app itself may still be harmed. */
export function doubtfulOutcome(
  simulation: Simulation,
): ForecastOutcome | undefined {
  const { set, replicas, waiting, marks } = simulation;
  if (lostMajority(simulation) || lostWrites(simulation) || marks.has('narrow'))
    return 'at-risk';
  // Any crash loses a container's files, so few apps keep their data there. A database with no volume must.
  if (
    clearedVolumes(simulation, 'maybe-data').some(
      it => it.source !== 'container' || set.workload?.image,
    )
  )
    return 'unknown';
  return isOpaque(set) && replicas > set.replicas && waiting.size === 0
    ? 'unknown'
    : undefined;
}

/** What a failover means for writes, if the primary stops. */
function describeFailover(simulation: Simulation): string | undefined {
  const { context } = simulation.subject;
  const primary =
    simulation.replicas > 0
      ? stoppedSlots(simulation).find(it => roleOf(context, it)?.isPrimary)
      : undefined;
  const isUnlabeled =
    isPartlyStopped(simulation) &&
    !assessPatroni(context) &&
    replicationEvidence(context).known.primary === 'inside' &&
    !context.slots.some(it => roleOf(context, it)?.isPrimary);
  return (
    lostWrites(simulation) ??
    (primary && `${primary.name} is the primary, so writes pause.`) ??
    (isUnlabeled
      ? 'No label shows the primary: writes pause if its pod stops.'
      : undefined)
  );
}

/** What every scenario says about the app's own reaction to stopped pods. */
export function describeReactions(simulation: Simulation): string[] {
  const { set, replicas, stopped, subject } = simulation;
  const { stranded, paused, weakened } = stoppedData(simulation);
  const startsPods =
    replicas > 0 && (stopped.size > 0 || replicas > set.replicas);
  return [
    describeFailover(simulation),
    ...describeLostServices(subject.context, stoppedSlots(simulation)),
    missingShards(simulation),
    weakened,
    stranded,
    paused,
    lostMajority(simulation) ?? doubtfulMajority(simulation),
    startsPods && set.workload?.image?.restartNote,
  ].flatMap(it => it || []);
}

/** Whether no replica or sibling serves until an operator acts. */
export function staysDown({ pods, waiting, subject }: Simulation): boolean {
  return (
    pods.size === 0 &&
    waiting.size > 0 &&
    subject.outside.length + servingElsewhere(subject.context) === 0
  );
}

/** Says that a drain takes the app down, and what brings it back. */
export function describeOutage(simulation: Simulation): string | undefined {
  const { drained, subject } = simulation;
  if (!drained || !staysDown(simulation)) return undefined;
  const drain = drainOf(subject.context.nodes.get(drained));
  return drain?.isRemoval
    ? `The app stays down, because ${drained} ${drain.condition}.`
    : `The app is down until ${drained} is uncordoned.`;
}

/** Which pods stop or start, and whether any is left to serve. */
function availability(simulation: Simulation): string[] {
  const { set, steps, stopped, waiting, pods, replicas, fewestReady } =
    simulation;
  if (replicas === 0) return ['No pods run: the app is down.'];
  const absent = [...waiting.keys()].map(it => simulation.nameOf(it));
  const back = [...stopped].filter(it => pods.has(it));
  const isHeld = stopped.size === 0 && simulation.marks.has('held');
  if (isHeld && simulation.marks.has('contested')) return [];
  const outage = describeOutage(simulation);
  if (outage) return [outage];
  const sentences = [isHeld ? 'No pod stops.' : steps[0].sentence];
  if (absent.length > 0) sentences.push(reportNoReturn(absent));
  if (stopped.size === 0) return sentences;
  const shared = describeSharedService(
    simulation.subject.context,
    fewestReady,
    set.replicas,
  );
  if (shared && !simulation.marks.has('narrow')) sentences.push(shared);
  else if (fewestReady === 0) {
    sentences.push(
      `The app is down until ${set.replicas === 1 ? 'its' : 'a'} new pod is ready.`,
    );
  } else if (simulation.marks.has('narrow')) {
    sentences.push(
      'The pods have no readiness probe or minReadySeconds, so all replicas may be down at once.',
    );
  } else {
    sentences.push(
      `${fewestReady} of ${set.replicas} replicas ${fewestReady === 1 ? 'stays' : 'stay'} ready.`,
    );
  }
  if (back.length > 0 && absent.length === 0)
    sentences.push(
      `Kubernetes recreates the ${pluralizeVerb(back, 'pod', 'pods')}.`,
    );
  return sentences;
}

export function describeDoubtfulFiles(
  simulation: Simulation,
): string | undefined {
  const maybe = clearedVolumes(simulation, 'maybe-data');
  return maybe.length > 0
    ? `Files in ${nameVolumes(maybe)} are lost, and may include data.`
    : undefined;
}

/** What happens to the data and to the other files of the stopped pods. */
export function describeFiles(simulation: Simulation): string[] {
  const lost = simulation.steps.flatMap(step => step.lost);
  const guessed = clearedVolumes(simulation, undefined).filter(
    it => it.holdsData && it.isGuess,
  );

  const scratch = clearedVolumes(simulation, 'scratch');
  const hasClaims = [...simulation.stopped].some(ordinal =>
    simulation.identity(ordinal)?.volumes.some(it => it.holdsData && it.claim),
  );
  const mayMove =
    lost.length === 0 &&
    describeHostPaths(simulation.subject.context, stoppedSlots(simulation));
  return [
    ...lost,
    mayMove,
    lost.length > 0 &&
      guessed.length > 0 &&
      `That is a guess: the data is probably in ${nameVolumes(guessed)}.`,
    lost.length === 0 &&
      hasClaims &&
      !mayMove &&
      !lostWrites(simulation) &&
      (stoppedSlots(simulation).every(it =>
        areVolumesTheData(simulation.subject.context, it),
      )
        ? 'The data on the PVCs is kept.'
        : 'The PVCs are kept.'),
    describeDoubtfulFiles(simulation),
    scratch.length > 0 && describeScratch(scratch),
  ].flatMap(sentence => sentence || []);
}

/** The steps have the rest. */
const BLOCKERS = 3;

/**
 * Summarizes a forecast for an app on which only Kubernetes reports: what blocks
 * the change, which pods are down, what is lost, and last what is unknown.
 */
export function describePods(simulation: Simulation): string {
  const { steps, marks, stopped, replicas, set } = simulation;
  const blockers = steps.flatMap(step => step.blockers);
  const reasons = (isFlag: boolean) =>
    blockers
      .filter(it => (it.reason === 'EmptyDir') === isFlag)
      .map(it => it.sentence)
      .slice(-BLOCKERS);
  const { context } = simulation.subject;
  const isChanged =
    replicas > 0 && (stopped.size > 0 || replicas > set.replicas);
  const sentences = [
    ...(marks.has('held') ? ['The change is blocked.', ...reasons(false)] : []),
    ...availability(simulation),
    ...reasons(false),
    ...describeFiles(simulation),
    ...reasons(true),
    ...describeReactions(simulation),
    isChanged &&
      !assessPatroni(context) &&
      (describeMissingEvidence(simulation) ??
        'How the app itself reacts is unknown.'),
  ];
  return [...new Set(sentences.filter(Boolean))].join(' ');
}
