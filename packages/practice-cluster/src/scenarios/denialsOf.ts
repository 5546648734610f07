import { findLeading } from './findLeading';
import { Look, ServerLook } from './Look';
import { StageView } from './Stage';
import { votersOf } from './votersOf';

/** After a pod changes, the backend polls the servers every second. */
const CHANGED_MS = 3_000;
/** The backend polls unchanged servers every ten seconds. */
const ASKED_MS = 13_000;
/**
 * For a server without a pod, the backend trusts gossip after 24 seconds, and
 * only from a server polled since then.
 */
const VOUCHED_MS = 30_000;

const ALIVE = 1;

/**
 * A statement of the plugin's API, and the server state that contradicts it.
 *
 * @internal
 */
export interface Denial {
  said: string;
  truth: string;
  /** Whether the contradiction exists now. */
  isSo: boolean;
  /**
   * How long the contradiction is tolerated, because the API cannot know
   * sooner.
   */
  withinMs: number;
}

/**
 * The statements of the plugin's API that the servers contradict. What cannot
 * be determined is no contradiction.
 *
 * @param wereGone - whether the data was lost earlier, so that any data now
 * comes from a backup.
 * @internal
 */
export function denialsOf(look: Look, wereGone: boolean): Denial[] {
  const { view } = look;
  const reason = view?.verdict.reason ?? '';
  const servers = [...look.servers.values()];
  const leading = findLeading(look);
  const hasData = servers.some(({ key }) => key === 200);
  const isThere = (id: string) => servers.some(server => server.id === id);
  const deny = (
    reasons: readonly string[],
    truth: string,
    isTrue: boolean,
    withinMs: number,
  ): Denial => ({
    said: reason,
    truth,
    isSo: isTrue && reasons.includes(reason),
    withinMs,
  });
  return [
    deny(
      ['AllLost', 'RecreatedEmpty'],
      'a server still has the data',
      hasData && !wereGone,
      CHANGED_MS,
    ),
    deny(
      ['QuorumLost'],
      'a majority of the voters has a leader',
      leading !== undefined,
      CHANGED_MS,
    ),
    deny(
      ['NoLeader'],
      'most voters follow a leader',
      leading !== undefined,
      ASKED_MS,
    ),
    deny(
      ['TwoLeaders'],
      'no two servers lead',
      !look.isBlind && servers.filter(({ leads }) => leads).length < 2,
      ASKED_MS,
    ),
    deny(
      ['GhostPeer'],
      'every voter answers',
      leading !== undefined && votersOf(leading).every(({ id }) => isThere(id)),
      ASKED_MS,
    ),
    {
      said: 'a voter is called lost',
      truth: 'the leader reaches all of them',
      isSo:
        callsVoterLost(view) &&
        leading !== undefined &&
        votersOf(leading).every(({ id }) => isReached(id, leading, servers)),
      withinMs: VOUCHED_MS,
    },
  ];
}

function callsVoterLost(view: StageView | undefined): boolean {
  const { voters = 0, aliveVoters = voters } = view?.quorum ?? {};
  return aliveVoters < voters;
}

/**
 * Whether a voter is reachable: by its own response or, if it has no pod to
 * query, by gossip.
 */
function isReached(
  id: string,
  { leader, members }: ServerLook,
  servers: readonly ServerLook[],
): boolean {
  const own = servers.find(server => server.id === id);
  if (own) return own.leader === leader;
  return members.some(({ Tags, Status }) => Tags.id === id && Status === ALIVE);
}
