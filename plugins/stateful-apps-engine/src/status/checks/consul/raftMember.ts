import { Evidence, MemberView, publicMessage } from '../../../common';
import {
  configurationFact,
  gossipFacts,
  leaderFacts,
} from '../../consul/evidence';
import { lastSeenWith } from '../../consul/formerServers';
import { failsToForm } from '../../consul/joinFailures';
import { isReadReplica } from '../../consul/outsideServers';
import { RosterEntry } from '../../consul/RosterEntry';
import { seenSince, serverContainer, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { logsCommand, nextStep, operatorStep } from '../../nextStep';
import { matchesNodeName } from '../../observed/addresses';
import { EXPECTED_DURATIONS, THRESHOLDS } from '../../thresholds';
import { IdentityCase, IdentityCheck, IdentityVerdict } from '../IdentityCheck';
import { returnMode } from './memberFailureModes';
import { failedLeave } from './memberState';

/** The replica's previous server, if it is still running without its pod. */
function formerServer({ slot, consul }: IdentityCase): RosterEntry | undefined {
  return [...(consul?.serverStatuses ?? [])].find(
    ([entry, serverStatus]) =>
      serverStatus === 'alive' &&
      !entry.slot &&
      matchesNodeName(entry.name, slot.name),
  )?.[0];
}

type Conclusion = Omit<IdentityVerdict, 'evidence'>;

/**
 * When the server began waiting to join Raft: its start or, for a long-running
 * server, when it was first seen outside.
 */
function outsideSince({ context, slot }: IdentityCase): string {
  const { startedAt = '' } = serverContainer(context, slot) ?? {};
  const seen = seenSince(context, ['NotInRaft', 'NonVoter'], slot.ordinal);
  const running = timeSince(context, startedAt) ?? Infinity;
  return running > THRESHOLDS.notInRaft ? seen : startedAt;
}

/**
 * When the server should become a voter: soon, or after the other servers
 * release its predecessor's name.
 */
function joins(item: IdentityCase) {
  const { slot, consul } = item;
  // A server that left gracefully releases its name immediately. Otherwise the
  // name stays reserved, even after the leader marks the server as left.
  const isHeldUp = consul?.others.some(({ name }) =>
    matchesNodeName(name, slot.name),
  );
  return nextStep(
    isHeldUp
      ? 'The other servers reserve its name for the old address for up to a minute. Then it joins and copies the data.'
      : 'It joins, copies the data, and becomes a voter once it is stable.',
    outsideSince(item),
    isHeldUp
      ? EXPECTED_DURATIONS.joinAfterLoss
      : EXPECTED_DURATIONS.joinAfterLeave,
  );
}

/**
 * The previous server still votes in its place, and only its kubelet can stop
 * it.
 */
function heldOut({ context, slot }: IdentityCase, nodeId?: string): Conclusion {
  const { nodeName = 'its node' } = lastSeenWith(context, slot, nodeId) ?? {};
  return {
    state: 'needs-person',
    mode: 'MemberFailed',
    reason: 'NotInRaft',
    sentence: `The previous server is still running on ${nodeName} without a pod, and it still holds the name.`,
    next: operatorStep(
      `Restart the kubelet on ${nodeName}: it stops the previous server, and this one takes its place. Do this for one server at a time, and do not remove a voter first.`,
    ),
  };
}

function outsideRaft(item: IdentityCase): Conclusion {
  const { context, slot, consul } = item;
  if (consul?.quorumLost) {
    return {
      state: consul.canReturn ? 'healing' : 'needs-person',
      mode: 'Changing',
      reason: 'CannotJoin',
      sentence: `The server ${item.view.data === 'empty' ? 'is empty and ' : ''}cannot join while quorum is lost.`,
    };
  }
  const { startedAt } = serverContainer(context, slot) ?? {};
  const running = timeSince(context, startedAt) ?? Infinity;
  const outside = timeSince(context, outsideSince(item)) ?? 0;
  const former = formerServer(item);
  if (former && outside > THRESHOLDS.memberFailed) {
    return heldOut(item, former.nodeId);
  }
  const isStuck =
    running > THRESHOLDS.notInRaft && outside > THRESHOLDS.memberFailed;
  if (isStuck && (!consul?.empty || failsToForm(context, consul))) {
    return {
      state: 'needs-person',
      mode: 'MemberFailed',
      reason: 'NotInRaft',
      sentence: 'The server is running but has not joined Raft.',
      next: operatorStep(
        'Check its log for why it cannot join.',
        logsCommand(context, slot.name),
      ),
    };
  }
  return {
    state: 'healing',
    mode: returnMode(item),
    reason: 'NotInRaft',
    sentence: 'The server is joining; it is not in Raft yet.',
    next: joins(item),
  };
}

/**
 * The server is in Raft, and is promoted once it has been stable for a while.
 */
function nonVoter(item: IdentityCase, member: MemberView): Conclusion {
  const { context, slot, consul } = item;
  const health = consul?.views
    .flatMap(({ probe }) => probe.autopilot?.servers ?? [])
    .find(({ nodeId }) => nodeId === member.nodeId);
  const outside = timeSince(context, outsideSince(item)) ?? 0;
  // A healthy server is promoted eventually, however long autopilot's
  // stabilization time is.
  if (health?.healthy === false && outside > THRESHOLDS.notInRaft) {
    return {
      state: 'needs-person',
      mode: 'MemberFailed',
      reason: 'NonVoter',
      sentence:
        'The server has joined but is not promoted to voter: the leader reports it as unhealthy.',
      next: operatorStep(
        'Check its log and the network between the servers: Raft traffic may be blocked while gossip works.',
        logsCommand(context, slot.name),
      ),
    };
  }
  return {
    state: 'healing',
    mode: returnMode(item),
    reason: 'NonVoter',
    sentence: 'The server has joined and becomes a voter once it is stable.',
    next: health?.stableSince
      ? nextStep(
          'It becomes a voter once it is stable.',
          health.stableSince,
          EXPECTED_DURATIONS.promotion,
        )
      : joins(item),
  };
}

function withoutLeader(item: IdentityCase): Conclusion {
  if (item.consul?.quorumLost) {
    const isOnlyCopy = item.view.data === 'only-copy';
    return {
      state: item.consul.canReturn ? 'healing' : 'needs-person',
      mode: 'Changing',
      reason: 'NoQuorum',
      sentence: `${
        isOnlyCopy ? 'It has the only copy of the data. ' : ''
      }The server is alive but rejects writes: quorum is lost.`,
    };
  }
  return {
    state: 'healing',
    mode: 'Electing',
    reason: 'Electing',
    sentence: 'The server has no leader; an election is in progress.',
  };
}

/**
 * Evidence that the server is not in Raft: the configuration or, without one,
 * its own peer list.
 */
function outsideFact(
  { context, slot, consul }: IdentityCase,
  { nodeId, voter, probedAt }: MemberView,
): Evidence {
  return voter === undefined
    ? evidence(`Consul/${slot.name}`, '/v1/status/peers', '[]', probedAt)
    : configurationFact(
        context,
        consul!,
        `server ${nodeId ?? slot.name} is not listed`,
      );
}

function conclude(
  item: IdentityCase,
  member: MemberView,
): IdentityVerdict | undefined {
  const { context, slot } = item;
  if (member.raft === 'none') {
    return { ...outsideRaft(item), evidence: [outsideFact(item, member)] };
  }
  const consul = item.consul!;
  const { quorum, quorumLost, leader } = consul;
  const leaderless = quorum.canLose !== undefined && !leader.entry;
  // Only a leader promotes voters, so no promotion is overdue without one.
  if (quorumLost || leaderless) {
    const own = consul.views.filter(view => view.slot === slot);
    return { ...withoutLeader(item), evidence: leaderFacts(own) };
  }
  if (member.voter !== false || isReadReplica(context, slot.ordinal))
    return undefined;
  const fact = configurationFact(context, consul, `${slot.name}, non-voter`);
  return { ...nonVoter(item, member), evidence: [fact] };
}

/** Checks the Raft role of a replica's server. */
export const checkRaftMember: IdentityCheck = item => {
  const { consul } = item;
  const { member } = item.view;
  if (!member || !consul) return undefined;
  const verdict = conclude(item, member);
  const leave = verdict?.mode === 'LeaveCutShort' && failedLeave(item);
  const former = formerServer(item);
  const runsOn = former
    ? gossipFacts(consul.views, former, ({ status }) => status === 'alive')
    : [];
  return (
    verdict && {
      ...verdict,
      evidence: [
        ...verdict.evidence,
        ...runsOn,
        ...(leave
          ? [
              evidence(
                `Event/${leave.name}`,
                leave.reason,
                publicMessage(leave),
                leave.lastTimestamp,
              ),
            ]
          : []),
      ],
    }
  );
};
