import {
  FailureMode,
  majorityOf,
  OutageClock,
  wholeSeconds,
} from '../../../common';
import { isLeaderless } from '../../consul/serverView';
import { AssessContext, IdentitySlot } from '../../context';
import { isLive } from '../../contextQueries';
import { signsOfService } from '../../history/history';
import { isGenerationObserved, isReady } from '../../identityState';
import { replicationEvidence } from '../../replication/description';
import { assessPatroni } from '../../replication/patroni';
import { roleOf } from '../../replication/roles';
import { othersKeepServing } from '../../replication/service';
import {
  servingElsewhere,
  whyNoSharedMajority,
} from '../../replication/siblings';
import { getsNewestTemplate } from '../../rollout/replacement';
import { THRESHOLDS } from '../../thresholds';
import {
  apparentQuorum,
  isOpaque,
  isStated,
  apparentReplication,
} from '../../workload';
import { AppCase } from '../AppCheck';

type Downtime = NonNullable<OutageClock['downtime']>;

/** An outage that has lasted too long to count as healing. */
export interface OverdueOutage {
  reason: Extract<FailureMode, 'NoLeader' | 'NoPrimary' | 'NotReady'>;
  since: string;
  /** Set if several replicas are down, and the effect on the app is unknown. */
  isUncertain?: boolean;
}

/** What one observation shows about an app's service. */
interface Service {
  reason: OverdueOutage['reason'];
  /** `undefined` if unknown. */
  isUp: boolean | undefined;
  /** How many replicas the app needs. */
  needed: number;
  /** Set if nothing but an image or a peer list suggests that the replicas vote. */
  isAssumed?: boolean;
  isUncertain?: OverdueOutage['isUncertain'];
}

function isServing({ pod }: IdentitySlot): boolean {
  return pod !== undefined && isReady(pod) && !pod.deletionTimestamp;
}

/** The service of an app that is not queried, if its replicas appear or are stated to vote. */
function byMajority(context: AssessContext): Service | undefined {
  const { set, slots, inputs } = context;
  const { voters } = apparentQuorum(set) ?? {};
  const isShared = isOpaque(set) && inputs.siblings?.some(it => it.quorumBy);
  if (!voters && !isShared) return undefined;
  const ready = slots.filter(isServing).length;
  const needed = majorityOf(voters ?? 1);
  const hasMajority = isShared
    ? !whyNoSharedMajority(context, ready)
    : ready >= needed;
  return {
    reason: 'NotReady',
    // A peer list can name members that were removed.
    isUp: hasMajority || ready >= set.replicas,
    needed: isShared ? 1 : needed,
    isAssumed: !isStated(apparentReplication(set).votes),
  };
}

/** Whether a replica has been ready since it was added. */
function hasBeenReady(
  { inputs }: AssessContext,
  { ordinal, pod }: IdentitySlot,
): boolean {
  const last = inputs.incarnations?.[ordinal];
  return Boolean(
    (last?.wasReady && !last.wasScaledAway) ||
    (pod && signsOfService(inputs, pod).wasReady),
  );
}

/** Whether a rollout or a drain may have stopped these replicas. */
function isPlanned(
  { set, slots, nodes, inputs, now }: AssessContext,
  down: readonly IdentitySlot[],
): boolean {
  const { currentRevision, updateRevision } = set.status;
  const isOutdated = ({ pod }: IdentitySlot) =>
    pod && pod.revision !== updateRevision;
  const mayBeUpdating = (slot: IdentitySlot) =>
    getsNewestTemplate(set, slot.ordinal) &&
    (isOutdated(slot) || !isServing(slot));
  // With `OnDelete` or a partition, the two revisions can differ indefinitely.
  const isRolling =
    set.updateStrategy === 'OnDelete'
      ? slots.some(isOutdated) && !down.every(isOutdated)
      : (currentRevision !== updateRevision && slots.some(mayBeUpdating)) ||
        !isGenerationObserved(set);
  const hosts = [
    ...slots.map(it => it.pod?.nodeName),
    ...down.flatMap(({ ordinal }) => [
      inputs.incarnations?.[ordinal]?.nodeName,
      inputs.history.findLast(
        it =>
          it.ordinal === ordinal &&
          now - Date.parse(it.at) < THRESHOLDS.pending,
      )?.from.nodeName,
    ]),
  ];
  return isRolling || hosts.some(name => nodes.get(name ?? '')?.unschedulable);
}

/** An app that is not queried counts as down if several replicas have failed, unless the others are known to serve. */
function byFailures(context: AssessContext): Service | undefined {
  const replicas = context.slots.filter(it => it.role === 'replica');
  const down = replicas.filter(it => !isServing(it));
  const failed = down.filter(it => hasBeenReady(context, it));
  if (failed.length < 2 || !isOpaque(context.set) || isPlanned(context, down))
    return undefined;
  if (othersKeepServing(context, down, replicas.length - down.length))
    return undefined;
  const needed = replicas.length - 1 - (down.length - failed.length);
  return { reason: 'NotReady', isUp: false, needed, isUncertain: true };
}

/** The members' reports outrank the readiness of their pods. */
function observe({ context, consul, members }: AppCase): Service | undefined {
  const patroni = assessPatroni(context);
  if (patroni) {
    const mayHavePrimary = patroni.members.some(
      it => it.standing === 'unknown' && isServing(it.slot),
    );
    const isUp = patroni.primary ? true : mayHavePrimary && undefined;
    return { reason: 'NoPrimary', isUp, needed: 1 };
  }
  const { quorum } = consul ?? members ?? {};
  if (!quorum) {
    const majority = byMajority(context);
    return majority?.isUp === false
      ? majority
      : (byFailures(context) ?? majority);
  }
  const needed = quorum.needed ?? majorityOf(context.set.replicas);
  const answers = [
    ...(consul?.views ?? []).map(it =>
      isLeaderless(it) ? false : Boolean(it.probe.leader) || undefined,
    ),
    ...(members?.states ?? []).map(it => it.report?.hasLeader),
  ];
  const isLost = consul?.quorumLost ?? members?.isLost;
  const hasLeader = quorum.leader !== undefined || answers.includes(true);
  const isDown =
    answers.includes(false) || context.slots.filter(isServing).length < needed;
  return {
    reason:
      isLost || hasLeader || answers.includes(false) ? 'NoLeader' : 'NotReady',
    isUp: !isLost && (hasLeader || (isDown ? false : undefined)),
    needed,
  };
}

/** Whether this is more than a first start. Readiness proves that only if the members report nothing. */
function hasServed(
  { inputs, slots }: AssessContext,
  service: Service,
): boolean {
  const signs = [
    ...Object.entries(inputs.incarnations ?? {}),
    ...slots.flatMap(({ ordinal, pod }) =>
      pod ? [[`${ordinal}`, signsOfService(inputs, pod)] as const] : [],
    ),
  ];
  if (inputs.raft || signs.some(([, it]) => it.hadLeader)) return true;
  const ready = signs.flatMap(([ordinal, it]) => (it.wasReady ? ordinal : []));
  return service.reason === 'NotReady' && new Set(ready).size >= service.needed;
}

/** Whether an app that has served is known to be down now, whatever its size. */
export function isOutOfService(item: AppCase): boolean {
  const { context } = item;
  const down = context.slots.filter(it => !isServing(it));
  // A backend that is new to the app has only the volumes to go by.
  const hasOlderVolume = ({ pod }: IdentitySlot) =>
    pod?.volumes.some(({ claimName = '' }) => {
      const { phase, creationTimestamp = '' } =
        context.claims.get(claimName) ?? {};
      const olderMs =
        Date.parse(pod.creationTimestamp ?? '') - Date.parse(creationTimestamp);
      return phase === 'Bound' && olderMs > THRESHOLDS.unschedulable;
    });
  const hasRun = down.some(
    it =>
      context.inputs.incarnations?.[it.ordinal]?.wasReady || hasOlderVolume(it),
  );
  const service = observe(item);
  if (service)
    return service.isUp === false && (hasRun || hasServed(context, service));
  const lacksPrimary =
    replicationEvidence(context).known.primary === 'inside' &&
    !context.slots.some(it => roleOf(context, it)?.isPrimary);
  return (
    hasRun &&
    (lacksPrimary ||
      (down.length === context.slots.length && servingElsewhere(context) === 0))
  );
}

/** Whether a replica has not been ready since it was added. A deadlock under `OrderedReady` adds none. */
function isScalingUp({ context, identities }: AppCase): boolean {
  return (
    identities.every(({ verdict }) => !verdict.awaitsPeers) &&
    context.slots.some(
      it => it.role === 'replica' && !hasBeenReady(context, it),
    )
  );
}

/** The start of an outage that this backend did not see, as after its restart. */
function findStart({ context, consul }: AppCase, { needed }: Service): number {
  const { inputs, slots, now } = context;
  const created = slots.flatMap(({ pod }) => pod?.creationTimestamp ?? []);
  const times = slots.map(({ ordinal, pod }) => {
    if (pod && isReady(pod)) return now;
    const last = inputs.incarnations?.[ordinal];
    const ready = pod?.conditions.find(it => it.type === 'Ready');
    // The time at zero replicas does not count, and ended before the newest pod appeared.
    const goneAt = last?.wasScaledAway ? created.sort().at(-1) : last?.goneAt;
    const at = ready?.lastTransitionTime ?? pod?.creationTimestamp ?? goneAt;
    return Date.parse(at ?? '') || now;
  });
  const contacts = (consul?.views ?? []).flatMap(
    it => it.probe.raft?.lastContactMs ?? [],
  );
  return Math.min(
    times.sort((a, b) => a - b)[Math.max(slots.length - needed, 0)] ?? now,
    now - (contacts.length > 0 ? Math.min(...contacts) : 0),
  );
}

function advance(item: AppCase, service: Service): Downtime | undefined {
  const { now, inputs, set } = item.context;
  const before = inputs.outageClock?.downtime;
  const isKnown =
    isLive(item.context, 'pods') &&
    isLive(item.context, 'statefulsets') &&
    !inputs.isProbePending;
  if (set.replicas === 0 || set.deletionTimestamp) return {};
  if (!isKnown || service.isUp === undefined) return before;
  // A short-lived leader does not end an outage.
  const isOver = now - (before?.backAt ?? now) >= THRESHOLDS.recovered;
  const open = before?.since !== undefined && !isOver ? before : undefined;
  if (service.isUp) return open ? { ...open, backAt: open.backAt ?? now } : {};
  if (!hasServed(item.context, service)) return before;
  return {
    since: open?.since ?? (before ? now : findStart(item, service)),
    seenAt: now,
    hasRelapsed: open?.hasRelapsed || open?.backAt !== undefined,
    ...(service.isUncertain && { isUncertain: true }),
  };
}

/**
 * Times how long an app that served has had no leader, no primary or no ready
 * majority. It is the same rule for every app whose replicas depend on each other.
 */
export function nextDowntime(item: AppCase): {
  downtime?: Downtime;
  overdue?: OverdueOutage;
} {
  const service = observe(item);
  // An app that was scaled below two voters must not keep its outage.
  if (!service) return item.context.inputs.outageClock ? { downtime: {} } : {};
  const downtime = advance(item, service);
  const {
    since,
    seenAt = 0,
    backAt,
    hasRelapsed,
    isUncertain,
  } = downtime ?? {};
  if (since === undefined) return { downtime };
  const isOverdue =
    seenAt - since >= THRESHOLDS.outage &&
    item.context.now - (backAt ?? seenAt) < THRESHOLDS.recovered &&
    // After a relapse, the status stays until the service has lasted.
    (backAt === undefined || hasRelapsed);
  const isExempt =
    service.isAssumed &&
    (isScalingUp(item) || item.context.slots.every(isServing));
  if (!isOverdue || isExempt) return { downtime };
  const start = wholeSeconds(new Date(since).toISOString());
  return {
    downtime,
    overdue: { reason: service.reason, since: start, isUncertain },
  };
}
