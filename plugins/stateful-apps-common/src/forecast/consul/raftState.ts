import { matchesNodeName } from '../../assess/consul/addresses';
import { ConsulFinding } from '../../assess/consul/assessConsul';
import { isReadReplica } from '../../assess/consul/outsideServers';
import { countQuorum, QuorumCount } from '../../assess/consul/quorum';
import { ForecastCase } from '../ForecastCase';
import { keepsData } from '../replicaFacts';
import { TYPICAL_DURATIONS } from '../typicalDurations';

/**
 * One server as it would be in raft. Instants are seconds from the beginning of
 * what is forecast.
 *
 * @internal
 */
export interface RaftServer {
  /** Of the identity that runs it; left out for a server that never comes back. */
  ordinal?: number;
  voter: boolean;
  /** `undefined` where nobody can tell. */
  alive: boolean | undefined;
  /** It is alive with its data, and does not follow the leader: its vote counts for nothing. */
  cutOff?: true;
  /** When it is a voter that is alive, if there is a quorum to take it in. */
  votesAt?: number;
  /** When it was lost, if it never comes back. */
  lostAt?: number;
}

/** Consul's raft as it would be at one moment. @internal */
export interface RaftState {
  /** Seconds from the beginning of what is forecast. */
  at: number;
  servers: readonly RaftServer[];
  /**
   * Whether voters that are enough have a leader; `undefined` where nobody can
   * tell. Nothing that is forecast gives them one that they lack now: only an
   * empty cluster in their place has one of its own.
   */
  led: boolean | undefined;
  /** Fewer voters than this are never left by autopilot, which removes the lost ones. */
  minQuorum: number;
}

/** The quorum that there would be, counted as that of now is. @internal */
export function quorumOf({ servers, led }: RaftState): QuorumCount {
  const voters = servers.filter(server => server.voter);
  return countQuorum(
    voters.map(({ alive, cutOff }) => alive && !cutOff),
    led,
  );
}

/** Whether there would be a leader, who takes writes, and servers in and out; `false` where nobody can tell. @internal */
export function hasQuorum(raft: RaftState): boolean {
  const { aliveVoters, needed } = quorumOf(raft).view;
  return raft.led === true && aliveVoters >= needed;
}

/** Whether no server with data is left, and none returns: empty ones then start anew. @internal */
export function hasNoData({ servers }: RaftState): boolean {
  return !servers.some(
    ({ voter, alive, votesAt }) =>
      voter && (alive !== false || votesAt !== undefined),
  );
}

const [, VOTE] = TYPICAL_DURATIONS.vote;
const [, REJOIN] = TYPICAL_DURATIONS.rejoin;
const [, RETURN] = TYPICAL_DURATIONS.return;

/** A leader that went with the quorum has a successor once enough voters are back. */
function isLed({
  leader,
  quorum,
  quorumLost,
}: ConsulFinding): boolean | undefined {
  if (quorum.canLose === undefined) return undefined;
  return quorumLost || leader.entry !== undefined;
}

/**
 * Raft as the assessment counts it, with what is already on its way: a lost
 * server that has its data returns, one that has none is followed by another.
 * One that is cut off is taken to stay so, unless it is seen to heal.
 *
 * @returns `undefined` where its configuration is not known.
 * @internal
 */
export function currentRaftState(subject: ForecastCase): RaftState | undefined {
  const { consul, context, identities } = subject;
  if (!consul || consul.voters.size === 0) return undefined;
  const { set } = context;
  const voters = [...consul.voters].map(([entry, alive]): RaftServer => {
    const { slot } = entry;
    if (consul.cutOff.has(entry)) {
      const heals = slot && identities.get(slot.ordinal)?.state === 'healing';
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
    // It runs without a pod, and ends once its node's kubelet hears of that.
    if (owner && alive) return { voter: true, alive: undefined };
    return owner && alive === false && keepsData(set, owner, 'pod') === 'yes'
      ? { ordinal: owner.ordinal, voter: true, alive, votesAt: RETURN }
      : { voter: true, alive, ...(alive === false && { lostAt: 0 }) };
  });
  const voting = new Set(voters.map(({ ordinal }) => ordinal));
  const comes = [...identities.values()].filter(
    ({ ordinal, role, state }) =>
      role === 'replica' &&
      state === 'healing' &&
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
