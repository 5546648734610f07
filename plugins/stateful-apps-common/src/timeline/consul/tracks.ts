import { evidence } from '../../assess/checks/check';
import { AppView, MemberView } from '../../model';
import { Observation, Track } from '../Track';

/** A server of the app's own cluster, with the identity that runs it. @internal */
export interface Server {
  member: MemberView;
  /** Left out for one without an identity in the set. */
  ordinal?: number;
}

/** What raft calls a server that gossip has no name for; several may have it. */
const NAMELESS = '(unknown)';

/**
 * The servers that are known, by name. Clients are no part of it: a cluster may
 * have thousands, which come and go. `undefined` where nobody tells who belongs
 * to the cluster.
 *
 * @internal
 */
function servers(view: AppView): ReadonlyMap<string, Server> | undefined {
  const all = new Map<string, Server>();
  for (const member of view.otherMembers) {
    if (member.role !== 'server' || member.name === NAMELESS) continue;
    all.set(member.name, { member });
  }
  let told = false;
  for (const { member, ordinal } of view.identities) {
    if (!member) continue;
    all.set(member.name, { member, ordinal });
    told = told || member.gossip !== 'unknown';
  }
  return told ? all : undefined;
}

const LEADER = 'leader';
const NONE = 'none';
/** Stands for a term that the leader does not tell. */
const UNTOLD = '?';

/** The term that the leader itself tells. */
function termOf({ inputs, view, pods }: Observation): number | undefined {
  const ordinal = servers(view)?.get(view.quorum?.leader ?? '')?.ordinal;
  const pod = ordinal === undefined ? undefined : pods.get(ordinal);
  const probe = pod && inputs.probes.get(pod.uid);
  return probe?.kind === 'consul' ? probe.raft?.term : undefined;
}

/** Who leads, and since which election. @internal */
export const leaderTrack: Track = {
  name: 'leader',
  read(now, before) {
    const { quorum } = now.view;
    if (!quorum) return undefined;
    const { leader, canLose } = quorum;
    if (!leader) {
      return canLose === undefined ? undefined : new Map([[LEADER, NONE]]);
    }
    const last = before(LEADER);
    const term = termOf(now);
    // One that does not tell its term is the one of before, as far as is known.
    const isSame = term === undefined && last?.startsWith(`${leader} `);
    return new Map([[LEADER, isSame ? last : `${leader} ${term ?? UNTOLD}`]]);
  },
  describe({ from, to }, { view }) {
    if (to === NONE) {
      return {
        lane: 'member',
        reason: 'LeaderLost',
        sentence: 'There is no leader. Writes fail until one is elected.',
        evidence: [
          evidence(`StatefulSet/${view.ref.name}`, '/v1/status/leader', '""'),
        ],
      };
    }
    const leader = view.quorum?.leader;
    if (!leader || !to || from === `${leader} ${UNTOLD}`) return undefined;
    const ordinal = servers(view)?.get(leader)?.ordinal;
    const term = to.slice(leader.length + 1);
    const again = from?.startsWith(`${leader} `) ? ' again' : '';
    const when = term === UNTOLD ? '' : `, for term ${term}`;
    return {
      lane: 'member',
      ...(ordinal !== undefined && { ordinal }),
      reason: 'LeaderElected',
      sentence: `${leader} was elected leader${again}${when}.`,
      evidence: [evidence(`Consul/${leader}`, '/v1/status/leader', leader)],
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

/** Which servers gossip knows, and how. @internal */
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

/** The id that each Consul server keeps in its data directory. @internal */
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

/** Which servers have a vote in raft. @internal */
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
