import { AppView, MemberView } from '../../common';
import { evidence } from '../../status/evidence';
import { Observation, Track } from '../Track';

/** A server of the app's cluster, with the replica that runs it. */
export interface Server {
  member: MemberView;
  /** Absent for a server outside the StatefulSet. */
  ordinal?: number;
}

/**
 * Raft's name for any server that gossip does not know, so it is not unique.
 */
const NAMELESS = '(unknown)';

/**
 * The known servers by name, or `undefined` if no server reports the
 * membership. Client agents are omitted, because a cluster can have thousands
 * that come and go.
 */
function servers(view: AppView): ReadonlyMap<string, Server> | undefined {
  const all = new Map<string, Server>();
  for (const member of view.otherMembers) {
    if (member.role !== 'server' || member.name === NAMELESS) continue;
    all.set(member.name, { member });
  }
  let isReported = false;
  for (const { member, ordinal } of view.identities) {
    if (!member) continue;
    all.set(member.name, { member, ordinal });
    isReported = isReported || member.gossip !== 'unknown';
  }
  return isReported ? all : undefined;
}

const LEADER = 'leader';
const NONE = 'none';
/** Placeholder for a term that the leader does not report. */
const UNKNOWN_TERM = '?';

/** The term that the leader itself reports. */
function termOf({ inputs, view, pods }: Observation): number | undefined {
  const ordinal = servers(view)?.get(view.quorum?.leader ?? '')?.ordinal;
  const pod = ordinal === undefined ? undefined : pods.get(ordinal);
  const probe = pod && inputs.probes.get(pod.uid);
  return probe?.kind === 'consul' ? probe.raft?.term : undefined;
}

/** Whether the leader may only have missed a probe, because every server that responds still follows it. */
function isOnlySilent({ inputs, view }: Observation): boolean {
  const leaders = [...inputs.probes.values()].flatMap(probe =>
    probe.kind === 'consul' ? (probe.leader ?? []) : [],
  );
  return (
    view.quorum?.unknownVoters !== undefined &&
    leaders.length > 0 &&
    !leaders.includes('')
  );
}

/** The leader and its term. */
export const leaderTrack: Track = {
  name: 'leader',
  read(now, before) {
    const { quorum } = now.view;
    if (!quorum) return undefined;
    const { leader, canLose } = quorum;
    if (!leader) {
      return canLose === undefined || isOnlySilent(now)
        ? undefined
        : new Map([[LEADER, NONE]]);
    }
    const last = before(LEADER);
    const term = termOf(now);
    // Without a reported term, assume that there was no new election.
    const isSame = term === undefined && last?.startsWith(`${leader} `);
    return new Map([
      [LEADER, isSame ? last : `${leader} ${term ?? UNKNOWN_TERM}`],
    ]);
  },
  describe({ from, to }, { view }) {
    const field = view.provider ? 'member report' : '/v1/status/leader';
    if (to === NONE) {
      return {
        lane: 'member',
        reason: 'LeaderLost',
        sentence: 'There is no leader. Writes fail until one is elected.',
        evidence: [evidence(`StatefulSet/${view.ref.name}`, field, '""')],
      };
    }
    const leader = view.quorum?.leader;
    if (!leader || !to || from === `${leader} ${UNKNOWN_TERM}`)
      return undefined;
    const ordinal = view.provider
      ? view.identities.find(({ name }) => name === leader)?.ordinal
      : servers(view)?.get(leader)?.ordinal;
    const object = `${view.provider ? 'Pod' : 'Consul'}/${leader}`;
    const term = to.slice(leader.length + 1);
    const again = from?.startsWith(`${leader} `) ? ' again' : '';
    const when = term === UNKNOWN_TERM ? '' : `, for term ${term}`;
    return {
      lane: 'member',
      ...(ordinal !== undefined && { ordinal }),
      reason: 'LeaderElected',
      sentence: `${leader} was elected leader${again}${when}.`,
      evidence: [evidence(object, field, leader)],
    };
  },
};

const STATES: ReadonlySet<MemberView['gossip']> = new Set([
  'alive',
  'left',
  'failed',
]);

function sentenceOf(name: string, from?: string, to?: string): string {
  if (to === 'failed') return `${name} has failed: the others cannot reach it.`;
  if (to === 'left') return `${name} has left the cluster.`;
  return from ? `${name} is back in the cluster.` : `${name} has joined.`;
}

const REASONS = new Map([
  ['alive', 'MemberJoined'],
  ['left', 'MemberLeft'],
  ['failed', 'MemberFailed'],
]);

/** The gossip status of each server. */
export const memberTrack: Track = {
  name: 'member',
  read({ view }) {
    const known = servers(view);
    if (!known) return undefined;
    return new Map(
      [...known].map(([name, { member }]) => [
        name,
        STATES.has(member.gossip) ? member.gossip : undefined,
      ]),
    );
  },
  describe({ subject, from, to }, { view }) {
    const reason = REASONS.get(to ?? '');
    const server = servers(view)?.get(subject);
    if (!reason || !server) return undefined;
    const { ordinal, member } = server;
    return {
      lane: 'member',
      ...(ordinal !== undefined && { ordinal }),
      reason,
      sentence: sentenceOf(subject, from, to),
      evidence: [
        evidence(`Consul/${subject}`, '/v1/agent/members', to, member.probedAt),
      ],
    };
  },
};

/** The node ID that each Consul server keeps in its data directory. */
export const nodeIdTrack: Track = {
  name: 'node-id',
  read({ view }) {
    return new Map(
      view.identities.map(({ ordinal, member }) => [
        String(ordinal),
        member?.nodeId,
      ]),
    );
  },
  describe({ subject, from, to }, { view }) {
    const identity = view.identities.find(it => String(it.ordinal) === subject);
    if (!identity || !from || !to) return undefined;
    const { ordinal, name, member } = identity;
    return {
      lane: 'member',
      ordinal,
      reason: 'StartedWithoutData',
      sentence: `${name} started without its previous data: it has a new Consul node ID.`,
      evidence: [
        evidence(`Consul/${name}`, '/v1/agent/self', to, member?.probedAt),
      ],
    };
  },
};

const VOTER = 'voter';
const NO_VOTE = 'no vote';

/** Which servers are Raft voters. */
export const voterTrack: Track = {
  name: 'voter',
  read({ view }) {
    const known = servers(view);
    if (!known) return undefined;
    return new Map(
      [...known].map(([name, { member }]) => {
        if (member.voter === undefined) return [name, undefined];
        return [name, member.voter ? VOTER : NO_VOTE];
      }),
    );
  },
  describe({ subject, from, to }, { view }) {
    const server = servers(view)?.get(subject);
    if (!server || !to || (!from && to === NO_VOTE)) return undefined;
    const { ordinal, member } = server;
    const gains = to === VOTER;
    return {
      lane: 'member',
      ...(ordinal !== undefined && { ordinal }),
      reason: gains ? 'BecameVoter' : 'LostVote',
      sentence: gains
        ? `${subject} became a voter.`
        : `${subject} is no longer a voter.`,
      evidence: [
        evidence(
          `Consul/${subject}`,
          '/v1/operator/raft/configuration',
          to,
          member.probedAt,
        ),
      ],
    };
  },
};

/** The restores that Consul's cluster ID shows, also those made by hand. */
export const restoreTrack: Track = {
  name: 'restore',
  read: ({ inputs: { raft } }) =>
    raft && new Map([['at', raft.restoredAt ?? NONE]]),
  describe({ from, to }, { inputs: { raft, ref } }) {
    if (!from || !raft?.clusterId || to === NONE) return undefined;
    return {
      lane: 'member',
      reason: 'DataRestored',
      sentence:
        "A snapshot was restored, and replaced all data: Consul's cluster ID has changed.",
      evidence: [
        evidence(
          `StatefulSet/${ref.name}`,
          '/v1/connect/ca/roots TrustDomain',
          raft.clusterId.id,
          to,
        ),
      ],
    };
  },
};
