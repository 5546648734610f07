import { ConsulProbe, ServerAnswers } from '../../model';
import { ServerView } from '../consul/ServerView.part';
import { wholeSeconds } from '../wholeSeconds';
import { Comparison } from './Comparison';
import { peersOf } from './peersOf';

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

/** What one server told. @internal */
export function serverAnswers(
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
