import { AppInputs, ClaimFacts, EventFacts, PodFacts } from '../../common';
import { isPinnedToHost } from '../nodeAffinity';
import { THRESHOLDS } from '../thresholds';
import { firstSeen, lastSeen, newest } from './events';
import { isLasting, Wait, WAITS } from './WAITS';

type Facts = Pick<
  AppInputs,
  'events' | 'claims' | 'persistentVolumes' | 'pods' | 'snapshots'
> &
  Partial<Pick<AppInputs, 'nodes'>>;

/** A cluster can run both, so each ends only its own wait. */
const AUTOSCALERS = [
  {
    announces: 'TriggeredScaleUp',
    givesUp: ({ reason }: EventFacts) =>
      reason === 'NotTriggerScaleUp' || reason === 'FailedScaleUp',
  },
  // Karpenter gives up with the scheduler's reason, but in its own words.
  {
    announces: 'Nominated',
    givesUp: ({ reason, message }: EventFacts) =>
      reason === 'FailedScheduling' &&
      message.includes('Failed to schedule pod'),
  },
];

function nodeWaits(events: readonly EventFacts[]): Wait[] {
  const since = firstSeen(
    events.filter(it => AUTOSCALERS.some(by => by.announces === it.reason)),
  );
  return AUTOSCALERS.flatMap(({ announces, givesUp }) => {
    const own = events.filter(it => it.reason === announces);
    const event = newest([...own, ...events.filter(givesUp)]);
    return event && own.length > 0
      ? { for: 'node', since, event, isAbandoned: givesUp(event) }
      : [];
  });
}

/** The node that Karpenter has nominated, once that node is registered. @internal */
export function nominatedNode({
  reason,
  message,
}: EventFacts): string | undefined {
  return reason === 'Nominated'
    ? /\bnode\/([\w.-]+)/.exec(message)?.[1]
    : undefined;
}

/** Karpenter also nominates a node that has long been there, and then adds none. */
function namesExistingNode(
  { event }: Wait,
  { nodes = [] }: Facts,
  now: number,
): boolean {
  const name = nominatedNode(event);
  const node = nodes.find(it => it.name === name);
  return (
    node?.ready === 'True' &&
    now - Date.parse(node.readySince ?? '') > WAITS.node.usualMs!
  );
}

/** The events of a PVC, without those of an earlier one with its name. */
export function claimEvents(
  events: readonly EventFacts[],
  { name, uid }: ClaimFacts,
): EventFacts[] {
  return events.filter(
    ({ involved }) =>
      involved.kind === 'PersistentVolumeClaim' &&
      involved.name === name &&
      (involved.uid ?? uid) === uid,
  );
}

/** Only a provisioner that runs reports these. */
const ANSWERS = ['Provisioning', 'ProvisioningFailed', 'ProvisioningSucceeded'];
/** Drivers report a copy that outlasts their call as a failure. */
const STILL_COPYING =
  /code = (?:Aborted|DeadlineExceeded)|in progress|is pending|not ready/i;

/** The provisioner says this of a failed snapshot too, before it calls the driver. */
const SNAPSHOT_NOT_READY = /snapshot.* not ready/i;

/** What a pending PVC waits for. `undefined` before a provisioner is asked. */
export function findClaimWait(
  claim: ClaimFacts,
  { events: all, snapshots }: Pick<Facts, 'events' | 'snapshots'>,
  now: number,
): Wait | undefined {
  if (claim.phase !== 'Pending') return undefined;
  const events = claimEvents(all, claim);
  const answers = events.filter(it => ANSWERS.includes(it.reason));
  // Kubernetes repeats this request every 15 s, whatever the provisioner does.
  const requests = events.filter(it => it.reason === 'ExternalProvisioning');
  const event = newest(answers) ?? newest(requests);
  if (!event) return undefined;
  const since =
    firstSeen([...requests, ...answers]) ||
    Date.parse(claim.creationTimestamp ?? '');
  const source = [
    ...(snapshots?.items ?? []),
    ...(snapshots?.sources ?? []),
  ].find(it => it.name === claim.sourceSnapshot);
  if (source?.error && !source.isReady)
    return {
      for: 'restore',
      since,
      event,
      isAbandoned: true,
      failedSource: source,
    };
  if (answers.length === 0) {
    const isAbandoned = now - since > THRESHOLDS.pending;
    return { for: 'provisioner', since, event, isAbandoned };
  }
  const isCopying =
    claim.hasDataSource &&
    STILL_COPYING.test(event.message) &&
    (source !== undefined || !SNAPSHOT_NOT_READY.test(event.message));
  return {
    for: claim.hasDataSource ? 'restore' : 'provisioner',
    since,
    event,
    isAbandoned: event.reason === 'ProvisioningFailed' && !isCopying,
  };
}

/** The second wording is that of Kubernetes 1.37. */
const STILL_ATTACHED = /Multi-Attach|Waiting for detach/i;
const ATTACHING = ['FailedAttachVolume', 'SuccessfulAttachVolume'];

/**
 * Longhorn attaches a restored volume once it is filled, but reports a faulted one
 * in the same words. A timeout is no sign of a copy: every driver has those.
 */
const NOT_FILLED = /not ready for workloads/;

function isFilling(pod: PodFacts, claim: ClaimFacts, event: EventFacts) {
  const isFirstPod =
    Date.parse(pod.creationTimestamp ?? '') -
      Date.parse(claim.creationTimestamp ?? '') <
    WAITS.node.limitMs;
  return claim.hasDataSource && isFirstPod && NOT_FILLED.test(event.message);
}

function attachmentWait(
  pod: PodFacts,
  claim: ClaimFacts,
  events: readonly EventFacts[],
  pods: readonly PodFacts[],
): Wait | undefined {
  const attempts = events.filter(
    ({ reason, message }) =>
      ATTACHING.includes(reason) && message.includes(`"${claim.volumeName}"`),
  );
  const event = newest(attempts);
  if (event?.reason !== 'FailedAttachVolume') return undefined;
  const since = firstSeen(attempts);
  if (!STILL_ATTACHED.test(event.message))
    return isFilling(pod, claim, event)
      ? { for: 'restore', since, event }
      : undefined;
  // Kubernetes detaches no volume that a pod still uses.
  const isUsed =
    event.message.includes('used by') ||
    pods.some(
      ({ nodeName = pod.nodeName, volumes }) =>
        nodeName !== pod.nodeName &&
        volumes.some(it => it.claimName === claim.name),
    );
  return isUsed ? undefined : { for: 'attachment', since, event };
}

function claimsOf(pod: PodFacts, { claims }: Facts): ClaimFacts[] {
  return claims.filter(({ name }) =>
    pod.volumes.some(it => it.claimName === name),
  );
}

/** The announced wait of a pod that does not run. One that still lasts comes before one that is over. */
export function findWait(
  pod: PodFacts | undefined,
  facts: Facts,
  now: number,
): Wait | undefined {
  if (pod?.phase !== 'Pending' || pod.deletionTimestamp) return undefined;
  const events = facts.events.filter(it => it.involved.uid === pod.uid);
  const claims = claimsOf(pod, facts);
  const ofClaims = claims.flatMap(it => findClaimWait(it, facts, now) ?? []);
  // Karpenter nominates a new node even for a pod that its volume keeps off it.
  const isPinned = facts.persistentVolumes.some(
    it => isPinnedToHost(it) && claims.some(by => by.volumeName === it.name),
  );
  const waits = pod.nodeName
    ? claims.flatMap(it => attachmentWait(pod, it, events, facts.pods) ?? [])
    : [
        ...ofClaims,
        ...(isPinned
          ? []
          : nodeWaits(events).filter(it => !namesExistingNode(it, facts, now))),
      ];
  return waits.find(it => isLasting(it, now)) ?? waits[0];
}

/**
 * For how long a pod whose volumes are bound has kept failing without an
 * announced wait, in milliseconds. It needs only the pod's events.
 */
export function timeFailing(
  events: readonly EventFacts[],
  boundAt: number,
  now: number,
): number {
  const attempts = events.filter(it => ATTACHING.includes(it.reason));
  const fillings = attempts.filter(it => NOT_FILLED.test(it.message));
  if (
    fillings.some(it => it === newest(attempts)) ||
    nodeWaits(events).some(it => isLasting(it, now))
  )
    return 0;
  const warnings = events.filter(it => it.type === 'Warning');
  const since = Math.max(
    boundAt,
    firstSeen(warnings),
    ...fillings.map(lastSeen),
  );
  // A warning stays for an hour after its cause is gone, so only its repeats count.
  return Math.max(0, ...warnings.map(it => lastSeen(it) - since));
}

/**
 * When an announced wait last held up one of these pods, in milliseconds, or 0.
 * A step's own limit counts from then.
 */
export function waitedUntil(
  pods: readonly PodFacts[],
  facts: Facts,
  now: number,
): number {
  const ends = pods.flatMap(pod => {
    const wait = findWait(pod, facts, now);
    if (wait && isLasting(wait, now)) return now;
    const events = facts.events.filter(it => it.involved.uid === pod.uid);
    const scheduled = pod.conditions.find(
      it => it.type === 'PodScheduled' && it.status === 'True',
    );
    const scheduledAt = Date.parse(scheduled?.lastTransitionTime ?? '') || 0;
    const askedAt = firstSeen(
      claimsOf(pod, facts)
        .flatMap(claim => claimEvents(facts.events, claim))
        .filter(it => ANSWERS.includes(it.reason)),
    );
    // Every new PVC is provisioned, and each step allows for the usual time.
    const wasHeld =
      nodeWaits(events).length > 0 ||
      scheduledAt - askedAt > WAITS.provisioner.usualMs!;
    const attempts = events.filter(it => ATTACHING.includes(it.reason));
    const attached = attempts.some(it => it.reason === 'FailedAttachVolume')
      ? attempts.filter(it => it.reason === 'SuccessfulAttachVolume')
      : [];
    return [wasHeld ? scheduledAt : 0, ...attached.map(lastSeen)];
  });
  return Math.max(0, ...ends);
}
