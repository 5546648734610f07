import { ConsulFinding } from '../../assess/consul/assessConsul';
import { matchesNodeName } from '../../assess/consul/isNamedAs';
import { isReadReplica } from '../../assess/consul/outsideServers';
import { keepsData } from '../replicaFacts';
import { ForecastCase } from '../ForecastCase.part';
import { TYPICAL_DURATIONS } from '../typicalDurations';
import { RaftState } from '../raft/Raft';
import { RaftServer } from '../raft/RaftServer';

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
