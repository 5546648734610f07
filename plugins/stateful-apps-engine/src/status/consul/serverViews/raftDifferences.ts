import { listNames, RaftPeerView, ServerDifference } from '../../../common';
import { entriesBehind, trailingLogs } from '../replication';
import { isEmpty, ServerView } from '../serverView';
import { Comparison, DifferenceCheck, peersOf } from './comparison';

export const findTwoLeaders: DifferenceCheck = ({ views }) => {
  const leaders = views.filter(({ probe }) => probe.raft?.state === 'Leader');
  if (leaders.length < 2) return [];
  return [
    {
      reason: 'TwoLeaders',
      servers: leaders.map(({ slot }) => slot.ordinal),
      fields: ['state'],
      sentence: `${listNames(leaders.map(({ slot }) => slot.name))} each report being the leader.`,
      explanation:
        'Only the leader in the highest term can have a majority. The other steps down as soon as it learns of that term; writes sent to it until then are not committed.',
    },
  ];
};

const ordinals = (views: readonly ServerView[]) =>
  views.map(({ slot }) => slot.ordinal);
const serverNames = (views: readonly ServerView[]) =>
  listNames(views.map(({ slot }) => slot.name));

function groupByLeader({ views, nameAt }: Comparison) {
  const groups = new Map<string, ServerView[]>();
  for (const view of views) {
    const { leader } = view.probe;
    if (leader === undefined) continue;
    const name = leader && nameAt(leader);
    groups.set(name, [...(groups.get(name) ?? []), view]);
  }
  return groups;
}

/**
 * Servers that report different leaders, or none. `findEmptyServers` reports
 * empty servers.
 */
export const findLeaderMismatch: DifferenceCheck = comparison => {
  const groups = groupByLeader(comparison);
  const leaderless = (groups.get('') ?? []).filter(view => !isEmpty(view));
  groups.delete('');
  const found: ServerDifference[] = [];
  if (groups.size > 1) {
    const { reference } = comparison;
    found.push({
      reason: 'ViewsDisagree',
      servers: [...groups.values()]
        .filter(views => !reference || !views.includes(reference))
        .flatMap(ordinals),
      fields: ['leader'],
      sentence: `The servers report different leaders: ${[...groups]
        .map(
          ([leader, views]) => `${leader} (according to ${serverNames(views)})`,
        )
        .join(', ')}.`,
      explanation:
        'This is normal for a few seconds around an election. If it persists, groups of servers cannot reach each other.',
    });
  }
  if (groups.size > 0 && leaderless.length > 0) {
    const [leader] = groups.size === 1 ? groups.keys() : [];
    const verb = leaderless.length === 1 ? 'reports' : 'report';
    found.push({
      reason: 'LeaderUnheard',
      servers: ordinals(leaderless),
      fields: ['leader'],
      sentence: `${serverNames(leaderless)} ${verb} no leader${
        leader ? `; the other servers report ${leader}` : ''
      }.`,
      explanation:
        'The leader cannot reach the server. Either the server has just restarted and the leader still uses its old address, or the network is partitioned.',
    });
  }
  return found;
};

/** Servers that are in another term than the reference. */
export const findTermMismatch: DifferenceCheck = ({ views, reference }) => {
  const term = reference?.probe.raft?.term;
  if (!reference || term === undefined) return [];
  return views.flatMap(view => {
    const own = view.probe.raft?.term;
    if (own === undefined || own === term || isEmpty(view)) return [];
    return [
      {
        reason: 'OtherTerm',
        servers: [view.slot.ordinal],
        fields: ['term'],
        sentence: `${view.slot.name} is in term ${own}, ${reference.slot.name} in term ${term}.`,
        explanation:
          own > term
            ? 'A candidate starts a new term. This server did, and the other servers have not voted for it.'
            : 'Each election starts a new term. This server has missed the latest election.',
      },
    ];
  });
};

/**
 * The key for comparing peer lists: node IDs, which outlive addresses, if both
 * servers report them.
 */
function keyOf({ probe }: ServerView, byNodeId: boolean): string | undefined {
  const keys = byNodeId
    ? probe.raftServers?.map(({ nodeId, voter }) => `${nodeId} ${voter}`)
    : probe.peers;
  return keys && [...keys].sort().join();
}

function differ(a: ServerView, b: ServerView): boolean {
  const byNodeId = Boolean(a.probe.raftServers && b.probe.raftServers);
  const [one, other] = [keyOf(a, byNodeId), keyOf(b, byNodeId)];
  return one !== undefined && other !== undefined && one !== other;
}

function list({ nameAt }: Comparison, view: ServerView): string {
  const withVote = ({ name, voter }: RaftPeerView) =>
    voter === false ? `${name} (non-voter)` : name;
  return listNames((peersOf(view, nameAt) ?? []).map(withVote)) || 'no peers';
}

/** Servers whose Raft peers differ from the reference's. */
export const findPeerMismatch: DifferenceCheck = comparison => {
  const { views, reference } = comparison;
  if (!reference) return [];
  return views
    .filter(view => !isEmpty(view) && differ(view, reference))
    .map(view => ({
      reason: 'OtherPeers',
      servers: [view.slot.ordinal],
      fields: ['peers'],
      sentence: `${view.slot.name} has ${list(comparison, view)} in Raft; ${reference.slot.name} has ${list(comparison, reference)}.`,
      explanation:
        "The Raft configuration is replicated with the log, and the leader's is authoritative. If the difference persists, this server is not receiving the log.",
    }));
};

/**
 * How many entries a server lags. Responses from different moments are not
 * comparable under writes, so the leader's report on both logs is preferred.
 */
function logLag(view: ServerView, reference: ServerView): number {
  const { raft } = reference.probe;
  if (raft?.state === 'Leader') {
    return entriesBehind(view.probe.nodeId, reference);
  }
  return (
    (raft?.lastLogIndex ?? 0) - (view.probe.raft?.lastLogIndex ?? Infinity)
  );
}

/** Servers whose log is far behind that of the reference. */
export const findLaggingLogs: DifferenceCheck = ({ views, reference }) => {
  if (!reference) return [];
  return views.flatMap(view => {
    const behind = logLag(view, reference);
    if (behind <= trailingLogs(reference) || isEmpty(view)) return [];
    return [
      {
        reason: 'LogBehind',
        servers: [view.slot.ordinal],
        fields: ['log'],
        sentence: `${view.slot.name} is ${behind} entries behind ${reference.slot.name}.`,
        explanation: `A lag of up to ${trailingLogs(reference)} entries is normal under heavy writes. Beyond that, Consul reports the server as unhealthy.`,
      },
    ];
  });
};

/** Empty servers, if the reference has data. */
export const findEmptyServers: DifferenceCheck = ({ views, reference }) => {
  const empty = views.filter(isEmpty);
  if (!reference || isEmpty(reference) || empty.length === 0) return [];
  const names = listNames(empty.map(({ slot }) => slot.name));
  const [are, have] = empty.length === 1 ? ['is', 'has'] : ['are', 'have'];
  return [
    {
      reason: 'Empty',
      servers: empty.map(({ slot }) => slot.ordinal),
      fields: [
        ...(reference.probe.leader ? (['leader'] as const) : []),
        'term',
        'log',
        'peers',
      ],
      sentence: `${names} ${are} empty: ${empty.length === 1 ? 'it' : 'they'} ${have} no Raft peers and no log.`,
      explanation:
        'A server that starts without data waits until a leader adds it and replicates the data. Without a leader it waits indefinitely.',
    },
  ];
};
