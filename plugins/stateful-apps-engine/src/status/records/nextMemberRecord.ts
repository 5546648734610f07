import {
  AppInputs,
  LogPosition,
  MajorityLoss,
  majorityOf,
  MemberRecord,
  MemberReport,
  RecordedMember,
} from '../../common';
import { isLossAccepted, withEarlierAcceptance } from '../acceptedLoss';
import { AssessContext, IdentitySlot } from '../context';
import { isLive } from '../contextQueries';
import { createContext } from '../createContext';
import { isReady, wasReady } from '../identityState';
import { assessMembers, MembersFinding } from '../members/assessMembers';
import { hasResynced } from '../members/majorityLoss';
import { MemberState } from '../members/memberStates';
import { FoundStorage, storageOf } from './memberStorage';

/** A pod that became ready later than this after it was emptied may have been ready before. */
const FIRST_START_MS = 60_000;
/** No rollout replaces two members within this time. */
const TOGETHER_MS = 5_000;

/** A replica as it is now. */
interface Observed {
  slot: IdentitySlot;
  storage: FoundStorage;
  state?: MemberState;
}

type Members = Record<number, RecordedMember>;

const time = (at: string | undefined): number => Date.parse(at ?? '');
const iso = (ms: number): string => new Date(ms).toISOString();

function positionOf(
  report: MemberReport | undefined,
  field: 'applied' | 'committed',
): LogPosition | undefined {
  const index = report?.[field];
  return index === undefined ? undefined : { epoch: report?.epoch ?? 0, index };
}

function isBefore(a?: LogPosition, b?: LogPosition): boolean | undefined {
  return a && b && (a.epoch - b.epoch || a.index - b.index) < 0;
}

/** Marks a member whose storage is gone, or was replaced by an empty one. */
function withStorage(
  member: RecordedMember,
  storage: FoundStorage,
  now: string,
): RecordedMember {
  const { lacked, isMissing = !lacked, ...rest } = member;
  if (!storage) return member;
  if (storage === 'missing')
    return {
      ...rest,
      lacked: { since: lacked?.since ?? now, until: now },
      isMissing,
    };
  if (storage.id === member.storage) return isMissing ? rest : member;
  if (!storage.emptyAt) return { ...rest, storage: storage.id };
  // Kubernetes rounds down to seconds, which must not make a rollout's pods overlap.
  const since = iso(Math.min(time(storage.emptyAt) + 999, time(now)));
  return {
    ...rest,
    storage: storage.id,
    lacked: lacked ?? { since, until: since },
  };
}

/**
 * The latest time at which an emptied member is known to have lacked the data.
 * Silence shows nothing, so a gap in observation extends no period.
 */
function lackedUntil(
  { slot: { pod }, state }: Observed,
  since: string,
  { committed }: MemberRecord,
  { now, isApart }: { now: number; isApart: boolean },
): number {
  if (!pod || !(isReady(pod) || wasReady(pod))) return now;
  const ready = pod.conditions.find(it => it.type === 'Ready');
  const changedAt = time(ready?.lastTransitionTime ?? since);
  const readyAt =
    changedAt <= time(since) + FIRST_START_MS
      ? changedAt
      : time(since) + TOGETHER_MS;
  if (!state?.report) return readyAt;
  const isBehind = isBefore(positionOf(state.report, 'applied'), committed);
  return isApart || (isBehind ?? !state.isAvailable)
    ? Math.max(readyAt, time(state.probe?.at))
    : readyAt;
}

/** Readiness stands in for the report of a member that cannot be queried. */
function isServing({ slot: { pod }, state }: Observed): boolean {
  if (state && !state.isBlocked) return state.isAvailable;
  return pod !== undefined && isReady(pod) && !pod.deletionTimestamp;
}

function hasCaughtUp(
  replica: Observed,
  since: string,
  { committed }: MemberRecord,
): boolean {
  const { report, probe } = replica.state ?? {};
  // An earlier report is about the former storage.
  const isOutdated = report !== undefined && time(probe?.at) <= time(since);
  return (
    isServing(replica) &&
    !isOutdated &&
    !isBefore(positionOf(report, 'applied'), committed)
  );
}

/** Finds a moment at which no majority had the data. */
function findLoss(
  { members, voters }: MemberRecord,
  replicas: readonly Observed[],
): MajorityLoss | undefined {
  const size = voters ?? replicas.length;
  const lacking = replicas.flatMap(replica => {
    const { lacked } = members[replica.slot.ordinal] ?? {};
    return lacked ? { ...replica, ...lacked } : [];
  });
  for (const { since: at } of lacking) {
    const together = lacking.filter(
      it => time(it.since) <= time(at) && time(at) <= time(it.until),
    );
    const empty = together.filter(it => it.storage !== 'missing');
    // A missing PVC can return with data, as in a restore. That is too late once an empty member takes part.
    const counted = empty.some(it => it.state?.report?.hasLeader)
      ? together
      : empty;
    if (counted.length === 0 || size - counted.length >= majorityOf(size))
      continue;
    const emptied = counted.map(it => it.slot.ordinal);
    const survivors = Object.entries(members).flatMap(([key, member]) =>
      member.lacked ? [] : { ordinal: Number(key), storage: member.storage },
    );
    return { at, emptied, survivors };
  }
  return undefined;
}

/** Takes the membership and the log's position from a leader that has the data. */
function withLeader(
  record: MemberRecord,
  found: MembersFinding | undefined,
): MemberRecord {
  const { leaders = [], states = [], membership } = found ?? {};
  const [leader] = leaders;
  if (leaders.length !== 1 || !leader.isAvailable) return record;
  if (record.members[leader.slot.ordinal]?.lacked) return record;
  const list = leader.report?.membersComplete && leader.report.members;
  // A member that was removed first takes no vote with it when it is emptied.
  const members = Object.entries(record.members).filter(([ordinal, { id }]) =>
    list && id
      ? list.some(it => it.id === id)
      : states.some(it => it.slot.ordinal === Number(ordinal)),
  );
  const position = positionOf(leader.report, 'committed');
  const isAwaited =
    members.some(([, it]) => it.lacked) &&
    isBefore(record.committed, position) === true;
  return {
    ...record,
    members: Object.fromEntries(members),
    voters: membership?.voters ?? record.voters,
    committed: isAwaited ? record.committed : position,
  };
}

function withPeriods(
  record: MemberRecord,
  replicas: readonly Observed[],
  { inputs, now }: AssessContext,
  strangers: readonly MemberState[],
): MemberRecord {
  const members: Members = { ...record.members };
  for (const { slot, storage } of replicas) {
    const member = members[slot.ordinal];
    if (member)
      members[slot.ordinal] = withStorage(member, storage, inputs.now);
  }
  // The emptied members have formed a cluster without one that has the data.
  const isApart = strangers.some(
    ({ slot }) => members[slot.ordinal] && !members[slot.ordinal].lacked,
  );
  for (const replica of replicas) {
    const member = members[replica.slot.ordinal];
    if (!member?.lacked) continue;
    const { since, until } = member.lacked;
    const latest = lackedUntil(replica, since, record, { now, isApart });
    if (latest > time(until))
      members[replica.slot.ordinal] = {
        ...member,
        lacked: { since, until: iso(latest) },
      };
  }
  return { ...record, members };
}

/** Records the voters that serve, and those that have caught up. */
function withServing(
  record: MemberRecord,
  replicas: readonly Observed[],
  strangers: readonly MemberState[],
): MemberRecord {
  const members: Members = { ...record.members };
  for (const replica of replicas) {
    const { slot, storage, state } = replica;
    if (typeof storage !== 'object') continue;
    if (state && (strangers.includes(state) || state.view.role === 'learner'))
      continue;
    const { lacked } = members[slot.ordinal] ?? {};
    if (
      lacked ? hasCaughtUp(replica, lacked.since, record) : isServing(replica)
    )
      members[slot.ordinal] = { id: state?.report?.id, storage: storage.id };
  }
  return { ...record, members };
}

/** Drops the survivors whose storage has been replaced since. */
function withSurvivors(
  lost: MajorityLoss,
  replicas: readonly Observed[],
): MajorityLoss {
  const survivors = lost.survivors.filter(({ ordinal, storage: id }) => {
    const { storage } = replicas.find(it => it.slot.ordinal === ordinal) ?? {};
    return typeof storage !== 'object' || storage.id === id;
  });
  return { ...lost, survivors };
}

/**
 * Adds an observation of an app that has a member health provider. An emptied
 * member is excused only if a majority kept its data until it had caught up.
 * The first observation is the baseline, so earlier replacements raise nothing.
 *
 * @internal
 */
export function nextMemberRecord(
  before: MemberRecord | undefined,
  inputs: AppInputs,
): MemberRecord | undefined {
  if (!inputs.statefulSet.app.provider) return before;
  const context = createContext(inputs);
  // An optional provider counts only once a member has reported.
  if (!context.set.app.provider) return before;
  if (!isLive(context, 'pods') || context.set.deletionTimestamp) return before;
  const found = assessMembers(context);
  const strangers = found?.membership?.strangers ?? [];
  const replicas = context.slots.map((slot, index) => ({
    slot,
    storage: storageOf(context, slot),
    state: found?.states[index],
  }));
  const { lost: earlier, ...known } = before ?? { members: {} };
  const record = withLeader(
    withPeriods(known, replicas, context, strangers),
    found,
  );
  const seen = findLoss(record, replicas);
  const loss = seen && withEarlierAcceptance(seen, inputs);
  const open =
    earlier &&
    !isLossAccepted(earlier, inputs) &&
    !hasResynced(withSurvivors(earlier, replicas), found) &&
    earlier;
  // The first loss knows which members have the oldest data.
  const lost =
    open && loss
      ? withEarlierAcceptance({ ...open, at: loss.at }, inputs)
      : open || loss;
  return {
    ...(loss ? { members: {} } : withServing(record, replicas, strangers)),
    ...(lost && { lost: withSurvivors(lost, replicas) }),
  };
}
