import { TYPICAL_DURATIONS } from '../../common';
import { ConsulFinding } from '../../status/consul/assessConsul';
import { isReadReplica } from '../../status/consul/outsideServers';
import { countQuorum, QuorumCount } from '../../status/consul/quorum';
import { isReturning } from '../../status/identityState';
import { matchesNodeName } from '../../status/observed/addresses';
import { ForecastCase, mayCountOn } from '../ForecastCase';
import { keepsData } from '../replicaFacts';

/**
 * A simulated Raft server. Times are seconds from the start of the forecast.
 */
export interface RaftServer {
  /** The replica that runs it. Absent for a server that never returns. */
  ordinal?: number;
  voter: boolean;
  /** `undefined` if unknown. */
  alive: boolean | undefined;
  /**
   * Alive with its data but not following the leader, so its vote does not
   * count.
   */
  cutOff?: true;
  /**
   * When it becomes a live voter, provided that there is a quorum to admit it.
   */
  votesAt?: number;
  /** Has its data, but its return is not counted on. */
  isAway?: true;
  /** When it was lost, if it never comes back. */
  lostAt?: number;
}

/** The simulated Raft state at one moment. */
export interface RaftState {
  /** Seconds from the start of the forecast. */
  at: number;
  servers: readonly RaftServer[];
  /**
   * Whether a majority of voters has a leader; `undefined` if unknown. A
   * forecast never assumes that a leaderless cluster elects one, unless an
   * empty cluster replaces it.
   */
  led: boolean | undefined;
  /** Autopilot does not remove failed servers below this number of voters. */
  minQuorum: number;
}

/** The simulated quorum, counted in the same way as the current one. */
export function quorumOf({ servers, led }: RaftState): QuorumCount {
  const voters = servers.filter(server => server.voter);
  return countQuorum(
    voters.map(({ alive, cutOff }) => alive && !cutOff),
    led,
  );
}

/**
 * Whether there would be a leader to accept writes and membership changes.
 * `false` if unknown.
 */
export function hasQuorum(raft: RaftState): boolean {
  const { aliveVoters, needed } = quorumOf(raft).view;
  return raft.led === true && aliveVoters >= needed;
}

/**
 * Whether no server with data is left or returning. Empty servers then
 * bootstrap a new cluster.
 */
export function hasNoData({ servers }: RaftState): boolean {
  return !servers.some(
    ({ voter, alive, votesAt, isAway }) =>
      voter && (alive !== false || votesAt !== undefined || isAway),
  );
}

const [, VOTE] = TYPICAL_DURATIONS.vote;
const [, REJOIN] = TYPICAL_DURATIONS.rejoin;
const [, RETURN] = TYPICAL_DURATIONS.return;

/** After quorum loss, a leader is elected once enough voters return. */
function isLed({
  leader,
  quorum,
  quorumLost,
}: ConsulFinding): boolean | undefined {
  if (quorum.canLose === undefined) return undefined;
  return quorumLost || leader.entry !== undefined;
}

/**
 * The assessed Raft state, including recovery in progress: a failed server with
 * data returns, and one without is replaced. A server that is cut off stays so,
 * unless it is recovering.
 *
 * @returns `undefined` if the Raft configuration is unknown.
 */
export function currentRaftState(subject: ForecastCase): RaftState | undefined {
  const { consul, context, identities } = subject;
  if (!consul || consul.voters.size === 0) return undefined;
  const { set } = context;
  const voters = [...consul.voters].map(([entry, alive]): RaftServer => {
    const { slot } = entry;
    if (consul.cutOff.has(entry)) {
      const identity = slot && identities.get(slot.ordinal);
      const heals =
        identity?.state === 'healing' && mayCountOn(subject, identity);
      return {
        ordinal: slot?.ordinal,
        voter: true,
        alive,
        cutOff: true,
        ...(heals && { votesAt: RETURN }),
      };
    }
    if (slot) return { ordinal: slot.ordinal, voter: true, alive };
    const owner = [...identities.values()].find(
      ({ name, role }) =>
        matchesNodeName(entry.name, name) && role === 'replica',
    );
    // The server outlived its pod, and stops once the kubelet learns of the
    // deletion.
    if (owner && alive) return { voter: true, alive: undefined };
    if (!owner || alive !== false || keepsData(set, owner, 'pod') !== 'yes')
      return { voter: true, alive, ...(alive === false && { lostAt: 0 }) };
    return {
      ordinal: owner.ordinal,
      voter: true,
      alive,
      ...(mayCountOn(subject, owner) ? { votesAt: RETURN } : { isAway: true }),
    };
  });
  const voting = new Set(voters.map(({ ordinal }) => ordinal));
  const comes = [...identities.values()].filter(
    ({ ordinal, role, state, wait }) =>
      role === 'replica' &&
      isReturning({ state, wait }) &&
      mayCountOn(subject, identities.get(ordinal)) &&
      !voting.has(ordinal) &&
      !isReadReplica(context, ordinal),
  );
  const joining = comes.map(({ ordinal, member }): RaftServer => {
    const votesAt = member?.raft === 'follower' ? VOTE : REJOIN;
    return { ordinal, voter: false, alive: true, votesAt };
  });
  return {
    at: 0,
    servers: [...voters, ...joining],
    led: isLed(consul),
    minQuorum: set.app.consul?.minQuorum ?? 0,
  };
}

/** Whether a live voter is not one of the app's replicas. */
export function isOutsideVoter({ ordinal, voter, alive }: RaftServer): boolean {
  return ordinal === undefined && voter && alive === true;
}
