import { execCommand, GuardResult } from '../../../common';
import {
  canTransferLeadership,
  transferUnsupportedReason,
} from '../../../status/consul/leadershipTransfer';
import { IdentitySlot } from '../../../status/context';
import { isLive } from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { terminatingClaimsOf } from '../../../status/losses/deletionCost';
import { identityVolumes } from '../../../status/volumes/dataLocation';
import {
  failedGuard,
  OperationCase,
  versionOf,
} from '../../facts/OperationCase';
import { Survivor } from '../../facts/RepairFacts';
import { Finding, isUp, Round } from '../Round';
import { listServersCommand } from './commonGuards';
import { findLaggingCopies, findOtherHistory } from './lastCopies';

const GUARD = 'OthersHaveData';

function claimNamesOf({ context }: OperationCase, slot: IdentitySlot) {
  return identityVolumes(context, slot).volumes.flatMap(
    ({ claimName }) => claimName ?? [],
  );
}

/**
 * The replicas that restart on a new PVC, because the round deletes the old one
 * or it has lost its volume.
 */
export function emptiedReplicas(
  subject: OperationCase,
  { stopped, deletedClaims, keptClaims, replicas }: Round,
): IdentitySlot[] {
  const { context } = subject;
  const isLost = (name: string) =>
    isLive(context, 'persistentvolumeclaims') &&
    !keptClaims.includes(name) &&
    (context.claims.get(name)?.phase ?? 'Lost') === 'Lost';
  return context.slots.filter(slot =>
    claimNamesOf(subject, slot).some(
      name =>
        deletedClaims.includes(name) ||
        (replicas === undefined && stopped.includes(slot) && isLost(name)),
    ),
  );
}

/** A running server may still vote and have its volume's data, even if it does not respond. */
function mayHaveData(subject: OperationCase, slot: IdentitySlot): boolean {
  const { context, identities } = subject;
  const { gossip = 'unknown' } = identities.get(slot.ordinal)?.member ?? {};
  return (
    (slot.pod?.phase === 'Running' && !['failed', 'left'].includes(gossip)) ||
    claimNamesOf(subject, slot).some(
      name => context.claims.get(name)?.phase === 'Bound',
    )
  );
}

function refuseLeader(subject: OperationCase, leader: Survivor): GuardResult {
  const { name } = leader;
  const version = versionOf(subject, leader);
  return canTransferLeadership(version)
    ? failedGuard(
        GUARD,
        `${name} is the leader. Transfer leadership to another server first.`,
        {
          command: execCommand(
            subject.context.set,
            name,
            'consul operator raft transfer-leader',
          ),
        },
      )
    : failedGuard(
        GUARD,
        `${name} is the leader. ${transferUnsupportedReason(version)} Restart ${name} first, so that another server becomes the leader.`,
        {
          command: listServersCommand(
            subject,
            'consul operator raft list-peers',
          ),
        },
      );
}

/** The leader's report on all servers. */
function healthOf({ servers, consul }: OperationCase) {
  const leader = servers.find(({ isLeader }) => isLeader);
  return consul?.views.find(({ slot }) => slot.ordinal === leader?.ordinal)
    ?.probe.autopilot?.servers;
}

/**
 * Giving up a working server requires that all others are up to date. A server
 * that is already down costs no vote, so an up-to-date majority is enough.
 */
function othersHaveData(
  subject: OperationCase,
  emptied: readonly IdentitySlot[],
): GuardResult {
  const { servers, view, context, identities } = subject;
  const health = healthOf(subject);
  const found = {
    evidence: (health ?? []).map(({ nodeId, healthy, voter, lastIndex }) =>
      evidence(
        `Consul/${servers.find(it => it.nodeId === nodeId)?.name ?? nodeId}`,
        '/v1/operator/autopilot/health',
        `${healthy ? 'healthy' : 'not healthy'}, ${voter ? 'voter' : 'non-voter'}, at index ${lastIndex}`,
      ),
    ),
    command: listServersCommand(subject, 'consul operator autopilot state'),
  };
  if (!health) {
    return failedGuard(
      GUARD,
      'The leader does not report the health of the other servers.',
      { ...found, outcome: 'unknown' },
    );
  }
  const isCaughtUp = (nodeId: string | undefined) =>
    health.some(it => it.nodeId === nodeId && it.healthy && it.voter);
  const others = context.slots.filter(
    slot => slot.role === 'replica' && !emptied.includes(slot),
  );
  const behind = others.filter(
    slot =>
      identities.get(slot.ordinal)?.state !== 'healthy' ||
      terminatingClaimsOf(context, slot).length > 0 ||
      !isCaughtUp(servers.find(it => it.ordinal === slot.ordinal)?.nodeId),
  );
  const copies =
    others.length -
    behind.length +
    subject.outside.filter(({ nodeId }) => isCaughtUp(nodeId)).length;
  const { canLose = 0, needed = Infinity, sentence } = view.quorum ?? {};
  const up = emptied.filter(slot => isUp(subject, slot)).length;
  const isEnough =
    up > 0 ? behind.length === 0 && canLose >= up : copies >= needed;
  if (!isEnough) {
    return failedGuard(
      GUARD,
      behind.length > 0
        ? `${behind[0].name} is not a voter, or has not caught up.`
        : (sentence ?? 'The failure tolerance is unknown.'),
      found,
    );
  }
  return {
    guard: GUARD,
    outcome: 'pass',
    sentence:
      up > 0
        ? `All other servers are up-to-date voters. ${sentence}`
        : `The server is already down, and ${copies} up-to-date ${copies === 1 ? 'voter has' : 'voters have'} the data.`,
    ...found,
  };
}

/** A replica that was scaled away may still be a voter. */
function refuseWithoutLeader(
  { context, view }: OperationCase,
  round: Round,
): GuardResult | undefined {
  const leftover = round.deletedClaims.find(
    name => context.claims.get(name)?.phase === 'Bound',
  );
  const lead = view.provider
    ? `${view.provider} has no known leader`
    : 'Consul has no leader';
  return leftover && context.set.replicas > 0 && !view.quorum?.leader
    ? failedGuard(
        GUARD,
        `${lead}, so PVC ${leftover} may hold a voter that it needs, or the last copy of its data. Recover the cluster first.`,
      )
    : undefined;
}

/** @param earlier - The plan's previous rounds, whose new servers have caught up by then. */
function checkRound(
  subject: OperationCase,
  round: Round,
  earlier: readonly Round[],
): GuardResult | undefined {
  const { servers } = subject;
  if (round.isForced) return undefined;
  const emptied = emptiedReplicas(subject, round);
  const atRisk = emptied.filter(slot => mayHaveData(subject, slot));
  const otherHistory = findOtherHistory(subject, round, atRisk);
  if (otherHistory) return failedGuard(GUARD, otherHistory);
  if (atRisk.length > 0) {
    const leader = servers.find(
      ({ isLeader, ordinal }) =>
        isLeader && atRisk.some(slot => slot.ordinal === ordinal),
    );
    return leader && round.deletedClaims.length > 0
      ? refuseLeader(subject, leader)
      : othersHaveData(subject, atRisk);
  }
  const lagging = findLaggingCopies(subject, round, slot => {
    if (earlier.some(({ started }) => started.includes(slot))) return true;
    const { nodeId } = subject.identities.get(slot.ordinal)?.member ?? {};
    const report = healthOf(subject)?.find(it => it.nodeId === nodeId);
    return isUp(subject, slot) && report?.healthy !== false;
  });
  if (lagging) {
    return failedGuard(GUARD, lagging, {
      command: listServersCommand(subject, 'consul operator autopilot state'),
    });
  }
  return refuseWithoutLeader(subject, round);
}

/** Checks which verified copies remain when the data of a quorum's member is deleted. */
export function checkCopies(
  subject: OperationCase,
  rounds: readonly Round[],
): Finding {
  const { kind, provider } = subject.view;
  if (kind !== 'consul' && !provider) return {};
  const check = provider ? refuseWithoutLeader : checkRound;
  const results = rounds.flatMap(
    (round, index) => check(subject, round, rounds.slice(0, index)) ?? [],
  );
  return { guard: results.find(it => it.outcome !== 'pass') ?? results[0] };
}
