import { AssessContext } from '../context/AssessContext';
import { isAccessDenied } from '../context/isKeptOut';
import { RaftConfiguration } from './raftConfiguration';
import { ServerView } from './ServerView.part';

/**
 * The raft configuration as it was last told, where nobody is left who tells
 * it: no server runs, those that do are empty or wait for a leader, or they
 * are too slow to answer. What is kept from us is not made up for by what we
 * remember.
 *
 * @internal
 */
export function recordedConfiguration(
  context: AssessContext,
  views: readonly ServerView[],
): RaftConfiguration | undefined {
  const { raft } = context.inputs;
  if (!raft || isAccessDenied(context)) return undefined;
  if (views.some(({ probe }) => probe.leader)) return undefined;
  return {
    servers: raft.servers.map(server => ({ ...server, leader: false })),
  };
}
