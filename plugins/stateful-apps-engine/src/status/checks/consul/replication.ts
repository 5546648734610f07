import { entriesBehind, trailingLogs } from '../../consul/replication';
import {
  isLeaderless,
  leaderSilence,
  ServerView,
} from '../../consul/serverView';
import { seenSince, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { logsCommand, nextStep, operatorStep } from '../../nextStep';
import { THRESHOLDS } from '../../thresholds';
import { IdentityCheck } from '../IdentityCheck';
import { returnMode } from './memberFailureModes';

const LOG_BEHIND = 'LogBehind';

/**
 * A follower whose log lags the leader's: it is catching up, or its disk is too
 * slow.
 */
export const checkLogBehind: IdentityCheck = item => {
  const { context, slot, consul, view } = item;
  const leader = consul?.leader.entry;
  const leaderView = consul?.views.find(
    ({ slot: its }) => its === leader?.slot,
  );
  if (!leader || !leaderView) return undefined;
  const behind = entriesBehind(view.member?.nodeId, leaderView);
  if (behind <= trailingLogs(leaderView) || behind === -Infinity)
    return undefined;
  const since = seenSince(context, [LOG_BEHIND], slot.ordinal);
  const isStuck = (timeSince(context, since) ?? 0) > THRESHOLDS.notInRaft;
  return {
    state: isStuck ? 'needs-person' : 'healing',
    mode: isStuck ? 'MemberFailed' : returnMode(item),
    reason: LOG_BEHIND,
    since,
    sentence: `Its Raft log is ${behind} entries behind ${leader.name}.`,
    next: isStuck
      ? operatorStep(
          "Check the pod's log and its disk.",
          logsCommand(context, slot.name),
        )
      : nextStep(
          'The server catches up with the leader.',
          since,
          THRESHOLDS.notInRaft,
        ),
    evidence: [
      evidence(
        `Consul/${leader.name}`,
        '/v1/operator/autopilot/health LastIndex',
        `${slot.name} is ${behind} entries behind`,
        leaderView.probe.fullAt ?? leaderView.probe.at,
      ),
    ],
  };
};

/** Servers are polled in turn, and an election can finish within this time. */
const MOMENT_MS = 2_000;
const LEADER_UNSEEN = 'LeaderNotSeen';
const JUST_ELECTED = 'LeaderJustElected';

function whatIsWrong(own: ServerView, leader: string): string | undefined {
  if (isLeaderless(own)) {
    return `The server reports no leader, although other servers report ${leader}.`;
  }
  const silence = leaderSilence(own);
  return silence === undefined
    ? undefined
    : `The server has had no contact with the leader for ${Math.round(silence / 1000)} s.`;
}

/**
 * Whether a server reported no leader before, or just after, the leader
 * responded.
 */
function predatesElection(
  own: ServerView,
  leader: ServerView | undefined,
): boolean {
  return (
    isLeaderless(own) &&
    leader !== undefined &&
    Date.parse(leader.probe.at) > Date.parse(own.probe.at) - MOMENT_MS
  );
}

/**
 * A server without a leader while the others have one: briefly around an
 * election, or partitioned.
 */
export const checkLeaderSeen: IdentityCheck = ({ context, slot, consul }) => {
  const leader = consul?.leader.entry;
  const own = consul?.views.find(view => view.slot === slot);
  const sentence = own && leader && whatIsWrong(own, leader.name);
  if (!sentence) return undefined;
  const facts = [
    evidence(
      `Consul/${slot.name}`,
      '/v1/status/leader',
      `${own.probe.leader || '""'}, last contact ${own.probe.raft?.lastContactMs ?? 'unknown'} ms ago`,
      own.probe.at,
    ),
  ];
  const since = seenSince(context, [LEADER_UNSEEN, JUST_ELECTED], slot.ordinal);
  const isLasting = (timeSince(context, since) ?? 0) > THRESHOLDS.disagreement;
  const leaderView = consul?.views.find(view => view.slot === leader.slot);
  if (!isLasting && predatesElection(own, leaderView)) {
    return {
      state: 'healing',
      mode: 'Electing',
      reason: JUST_ELECTED,
      since,
      sentence: `The server did not know yet that ${leader.name} is the leader.`,
      next: nextStep(
        'It follows the leader within seconds.',
        since,
        THRESHOLDS.disagreement,
      ),
      evidence: facts,
    };
  }
  return {
    state: 'unknown',
    mode: isLasting ? 'ViewsDisagree' : 'Changing',
    reason: LEADER_UNSEEN,
    since,
    sentence,
    next: isLasting
      ? operatorStep(
          'Check its log and the network between the servers: Raft traffic may be blocked while gossip works. Do not repair until the servers agree.',
          logsCommand(context, slot.name),
        )
      : nextStep(
          'After an election, it finds the leader within seconds.',
          since,
          THRESHOLDS.disagreement,
        ),
    evidence: facts,
  };
};
