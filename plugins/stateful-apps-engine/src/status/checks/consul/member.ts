import { asSentence, Evidence, MemberView } from '../../../common';
import { leaderFacts } from '../../consul/evidence';
import { readRejection } from '../../consul/tokenRejection';
import { seenSince, serverContainer, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { logsCommand, nextStep, operatorStep } from '../../nextStep';
import { EXPECTED_DURATIONS, THRESHOLDS } from '../../thresholds';
import { IdentityCase, IdentityCheck, IdentityVerdict } from '../IdentityCheck';
import {
  answerStep,
  returnMode,
  silenceMode,
  silenceStep,
} from './memberFailureModes';
import { gossipOf, hasAnswered, isStarting } from './memberState';
import { checkRaftMember } from './raftMember';
import { checkLeaderSeen, checkLogBehind } from './replication';

const REASON = 'MemberUnknown';

/**
 * The probe result, or each server's gossip view if the member responded and
 * they disagree about it.
 */
function factsOf(
  item: IdentityCase,
  { gossip, probedAt }: MemberView,
  why: string,
): Evidence[] {
  const { slot, consul } = item;
  const isDisputed = probedAt !== undefined && gossip === 'unknown';
  const gossipViews = isDisputed ? gossipOf(item, () => true) : [];
  if (gossipViews.length > 0) return gossipViews;
  const silent = consul?.unanswered.find(each => each.slot === slot);
  const at = probedAt ?? silent?.probe.at;
  return [evidence(`${at ? 'Consul' : 'Pod'}/${slot.name}`, 'probe', why, at)];
}

/** A Consul server that does not respond, or reports too little. */
const checkSilentMember: IdentityCheck = item => {
  const { context, slot, view } = item;
  const { member } = view;
  if (!member) return undefined;
  const why = member.error ?? 'No response.';
  const facts = factsOf(item, member, why);
  if (isStarting(item)) {
    return {
      state: 'healing',
      mode: returnMode(item),
      reason: 'Starting',
      sentence: 'The server has just started and has not responded yet.',
      next: answerStep(item),
      evidence: facts,
    };
  }
  const probe = context.inputs.probes.get(slot.pod?.uid ?? '');
  if (
    probe &&
    readRejection(context, probe) === 'no-leader' &&
    runsFor(item) < THRESHOLDS.notInRaft
  ) {
    return {
      state: 'healing',
      mode: returnMode(item),
      reason: 'Starting',
      sentence: 'The server has just started, and cannot check tokens yet.',
      next: nextStep(
        'It receives the tokens from a leader.',
        serverContainer(context, slot)?.startedAt,
        THRESHOLDS.notInRaft,
      ),
      evidence: facts,
    };
  }
  const since = seenSince(context, [REASON], slot.ordinal);
  const mode = silenceMode(item, since);
  return {
    state: 'unknown',
    mode,
    reason: REASON,
    sentence: `The server's state is unknown: ${asSentence(why)}`,
    next: silenceStep(item, mode, since),
    evidence: facts,
  };
};

const GONE: ReadonlySet<MemberView['gossip']> = new Set<MemberView['gossip']>([
  'failed',
  'left',
  'leaving',
]);

/** Milliseconds since the server's container started. */
function runsFor({ context, slot }: IdentityCase): number {
  const { startedAt } = serverContainer(context, slot) ?? {};
  return timeSince(context, startedAt) ?? Infinity;
}

/**
 * The other servers see it as failed, leaving or left, although its pod is
 * running.
 */
function notAlive(item: IdentityCase, member: MemberView): IdentityVerdict {
  const { context, slot } = item;
  const { startedAt } = serverContainer(context, slot) ?? {};
  const facts = gossipOf(item, ({ status }) => status === member.gossip);
  if (runsFor(item) < THRESHOLDS.memberFailed && !hasAnswered(item)) {
    return {
      state: 'healing',
      mode: returnMode(item),
      reason: 'Rejoining',
      sentence: `The other servers still see it as ${member.gossip}; its container has just started.`,
      next: nextStep(
        'The other servers detect it within a minute.',
        startedAt,
        THRESHOLDS.memberFailed,
      ),
      evidence: facts,
    };
  }
  const reason = 'MemberFailed';
  const since = seenSince(context, [reason, 'MemberUnknown'], slot.ordinal);
  const isStuck = (timeSince(context, since) ?? 0) > THRESHOLDS.memberFailed;
  return {
    state: isStuck ? 'needs-person' : 'unknown',
    mode: isStuck ? 'MemberFailed' : 'Changing',
    reason,
    since,
    sentence: `The other servers see it as ${member.gossip}, although its pod is running.`,
    next: isStuck
      ? operatorStep(
          'Check its log and the network between the servers.',
          logsCommand(context, slot.name),
        )
      : nextStep(
          'It recovers automatically if the network interruption was brief.',
          since,
          THRESHOLDS.memberFailed,
        ),
    evidence: facts,
  };
}

/** The server responds at an address that the other servers do not know yet. */
function notFound(item: IdentityCase): IdentityVerdict {
  const { context, slot } = item;
  const { startedAt } = serverContainer(context, slot) ?? {};
  const isFresh = runsFor(item) < THRESHOLDS.notInRaft;
  return {
    state: isFresh ? 'healing' : 'needs-person',
    mode: isFresh ? returnMode(item) : 'MemberFailed',
    reason: 'Rejoining',
    sentence: isFresh
      ? 'The server is back at a new address that the other servers do not know yet.'
      : 'The other servers still list it at its old address.',
    next: isFresh
      ? nextStep(
          'The other servers accept its new address.',
          startedAt,
          EXPECTED_DURATIONS.joinAfterLoss,
        )
      : operatorStep(
          'Check its log for why it cannot join.',
          logsCommand(context, slot.name),
        ),
    evidence: [
      evidence(`Pod/${slot.name}`, 'status.podIP', slot.pod?.podIP),
      ...gossipOf(item, (_, reporter) => reporter !== slot),
    ],
  };
}

/** A member is healthy only in a cluster that is known to have a leader. */
const checkHasCluster: IdentityCheck = item => {
  const { context, slot, consul } = item;
  const own = consul?.views.filter(view => view.slot === slot) ?? [];
  if (consul?.leader.entry || own.some(({ probe }) => probe.leader)) {
    return undefined;
  }
  const found = {
    sentence: 'The agent is running, but no leader of its cluster is known.',
    evidence: leaderFacts(own),
  };
  if (isStarting(item)) {
    const mode = returnMode(item);
    const next = answerStep(item);
    return { ...found, state: 'healing', mode, reason: 'Starting', next };
  }
  const since = seenSince(context, [REASON], slot.ordinal);
  const mode = silenceMode(item, since);
  return {
    ...found,
    state: 'unknown',
    mode,
    reason: REASON,
    next: silenceStep(item, mode, since),
  };
};

/** Checks a replica's Consul server: in gossip first, then in Raft. */
export const checkMember: IdentityCheck = item => {
  const { member } = item.view;
  const { consul, slot } = item;
  if (!consul || !member) return undefined;
  const isGone = GONE.has(member.gossip);
  const answered = consul.views.some(view => view.slot === slot);
  if (!answered) {
    return isGone ? notAlive(item, member) : checkSilentMember(item);
  }
  // A client agent among the servers has no part in Raft.
  if (member.role === 'client')
    return isGone ? notAlive(item, member) : checkHasCluster(item);
  const raft = checkRaftMember(item);
  if (raft?.state === 'needs-person') return raft;
  if (isGone) return notAlive(item, member);
  if (raft) return raft;
  if (consul.elsewhere.has(slot.ordinal)) return notFound(item);
  return member.gossip === 'unknown' || member.raft === 'unknown'
    ? checkSilentMember(item)
    : (checkLeaderSeen(item) ?? checkLogBehind(item) ?? checkHasCluster(item));
};
