import {
  AppInputs,
  ConsulProbe,
  ServerAnswers,
  ServerViews,
  wholeSeconds,
} from '../../../common';
import { AssessContext } from '../../context';
import { createContext } from '../../createContext';
import { ServerView } from '../serverView';
import {
  Comparison,
  createComparison,
  DifferenceCheck,
  peersOf,
} from './comparison';
import {
  findGossipMismatch,
  findKnownElsewhere,
  findUnseenVoters,
} from './gossipDifferences';
import {
  findEmptyServers,
  findLaggingLogs,
  findLeaderMismatch,
  findPeerMismatch,
  findTermMismatch,
  findTwoLeaders,
} from './raftDifferences';

/** All difference checks, most severe first. */
const DIFFERENCE_CHECKS: readonly DifferenceCheck[] = [
  findTwoLeaders,
  findLeaderMismatch,
  findEmptyServers,
  findUnseenVoters,
  findPeerMismatch,
  findTermMismatch,
  findLaggingLogs,
  findKnownElsewhere,
  findGossipMismatch,
];

type State = NonNullable<ServerAnswers['state']>;

const STATES: Readonly<
  Record<NonNullable<ConsulProbe['raft']>['state'], State>
> = {
  Leader: 'leader',
  Follower: 'follower',
  Candidate: 'candidate',
  Shutdown: 'shutdown',
  Unknown: 'unknown',
};

/** What one server reported. */
function serverAnswers(
  view: ServerView,
  { sights, nameAt }: Comparison,
): ServerAnswers {
  const { slot, probe } = view;
  const { raft, leader } = probe;
  const members = sights.byServer.get(slot.ordinal);
  const peers = peersOf(view, nameAt);
  return {
    ordinal: slot.ordinal,
    name: slot.name,
    at: wholeSeconds(probe.at),
    ...(members && { members }),
    ...(raft && { state: STATES[raft.state] }),
    ...(leader !== undefined && { leader: leader && nameAt(leader) }),
    ...(raft?.term !== undefined && { term: raft.term }),
    ...(raft?.lastLogIndex !== undefined && { lastIndex: raft.lastLogIndex }),
    ...(raft?.lastLogTerm !== undefined && { lastTerm: raft.lastLogTerm }),
    ...(peers && { peers }),
  };
}

/**
 * The leader answers autopilot requests, so they are not a server's own view.
 */
const AUTOPILOT = '/v1/operator/autopilot/';

/** What servers did not report, grouped by reason. */
function describeMissingAnswers(
  { slots }: AssessContext,
  answered: readonly ServerView[],
  compared: readonly ServerView[],
  silent: ReadonlyMap<number, string>,
): ServerViews['notTold'] {
  const reasons = new Map<string, string[]>();
  const add = (name: string, why: string) => {
    const servers = reasons.get(why) ?? [];
    if (!servers.includes(name)) servers.push(name);
    reasons.set(why, servers);
  };
  for (const { ordinal, name } of slots) {
    const why = silent.get(ordinal);
    if (why !== undefined) add(name, why);
  }
  for (const view of answered) {
    const { slot, probe } = view;
    for (const { endpoint, message } of probe.errors) {
      if (endpoint.includes(AUTOPILOT)) continue;
      const isNamed = message.includes(endpoint);
      add(slot.name, isNamed ? message : `${endpoint}: ${message}`);
    }
    if (probe.members?.length === 0) {
      add(slot.name, 'ACLs hide the members: the token lacks node:read.');
    }
    if (probe.omittedClients) {
      add(slot.name, `${probe.omittedClients} client agents are not listed.`);
    }
    if (!compared.includes(view)) {
      add(
        slot.name,
        'It was queried earlier than the other servers, so its answers are shown but not compared.',
      );
    }
  }
  return [...reasons].map(([why, servers]) => ({ servers, why }));
}

/** Far more servers than a Consul cluster has in practice. */
const SERVERS = 50;

const NOTHING: ServerViews = {
  servers: [],
  members: [],
  otherClients: 0,
  differences: [],
  notTold: [],
};

/**
 * Compares each Consul server's local view: members, Raft peers, leader, term
 * and last log entry. Works without a leader, and with a single responding
 * server.
 */
export function compareServerViews(inputs: AppInputs): ServerViews {
  const fullContext = createContext(inputs);
  if (fullContext.set.app.kind !== 'consul') return NOTHING;
  const context = {
    ...fullContext,
    slots: fullContext.slots.slice(0, SERVERS),
  };
  const { comparison, answered, silent } = createComparison(context);
  const { views, reference, sights } = comparison;
  const servers = context.slots.map(({ ordinal, name }) => {
    const view = answered.find(({ slot }) => slot.ordinal === ordinal);
    return view ? serverAnswers(view, comparison) : { ordinal, name };
  });
  return {
    servers,
    members: sights.members,
    otherClients: sights.otherClients,
    ...(reference &&
      views.length > 1 && {
        comparedWith: {
          name: reference.slot.name,
          leads: reference.probe.raft?.state === 'Leader',
        },
      }),
    differences: DIFFERENCE_CHECKS.flatMap(check => check(comparison)),
    notTold: describeMissingAnswers(context, answered, views, silent),
  };
}
