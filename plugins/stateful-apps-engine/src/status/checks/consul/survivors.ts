import { ConsulFinding } from '../../consul/assessConsul';
import { wasSeenIn } from '../../consul/formerServers';
import {
  findFormerServer,
  hasDivergedLog,
  mostUpToDate,
} from '../../consul/raftMarks';
import { hasHiddenLog, logEndOf, ServerView } from '../../consul/serverView';
import { AssessContext, IdentitySlot } from '../../context';
import { serverContainer } from '../../contextQueries';
import { hostOf } from '../../observed/addresses';
import { AppCase } from '../AppCheck';

/**
 * Whether a non-voter has the cluster's data. It was in Raft once, or it has
 * the whole log because it voted in another server's place.
 */
function hasOldData({ context }: AppCase, view: ServerView): boolean {
  const { raft } = context.inputs;
  // A new cluster's peers are its own pods, so a lost server's address shows an older log.
  if (raft && hasHiddenLog(view))
    return raft.servers.some(
      ({ address }) =>
        view.probe.peers?.includes(address) &&
        context.slots.every(it => it.pod?.podIP !== hostOf(address)),
    );
  const end = logEndOf(view);
  if (!raft || end.lastIndex === 0) return false;
  const { nodeId } = view.probe;
  // Only the server itself counts: a new cluster's configuration may list dead
  // servers of the old one.
  const self = nodeId ? [{ nodeId }] : [];
  return (
    findFormerServer(raft, self) !== undefined ||
    !hasDivergedLog(raft, self, end)
  );
}

/** The most up-to-date surviving server that responds. */
export function bestSurvivor(
  item: AppCase,
  { views, voters }: ConsulFinding,
): ServerView | undefined {
  const inRaft = new Set([...voters.keys()].map(({ slot }) => slot));
  const survivors = views.filter(
    view => inRaft.has(view.slot) || hasOldData(item, view),
  );
  return mostUpToDate(survivors.map(view => ({ view, mark: logEndOf(view) })))
    ?.view;
}

/** Whether a pod still runs the process of a server that has left Raft. */
function runsFormerServer(context: AssessContext, slot: IdentitySlot): boolean {
  const { raft } = context.inputs;
  const server = serverContainer(context, slot);
  if (!raft?.former || server?.state !== 'running') return false;
  return (
    !slot.pod?.deletionTimestamp &&
    Date.parse(server.startedAt ?? '') < Date.parse(raft.highest.at) &&
    raft.former.some(nodeId => wasSeenIn(context, slot, nodeId))
  );
}

/** The pods that do not respond, but may have the cluster's data. */
export function silentSurvivors(
  { context }: AppCase,
  { views, voters, serverStatuses }: ConsulFinding,
): string[] {
  const withVoter = new Set(
    [...voters.keys()]
      .filter(entry => serverStatuses.get(entry) !== 'gone')
      .map(({ slot }) => slot),
  );
  return context.slots
    .filter(slot => slot.pod && !views.some(view => view.slot === slot))
    .filter(slot => withVoter.has(slot) || runsFormerServer(context, slot))
    .map(({ name }) => name);
}
