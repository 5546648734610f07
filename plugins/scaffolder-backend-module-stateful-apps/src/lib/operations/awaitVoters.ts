import { AppRef, AppView } from '@stateful-apps/backstage-plugin-common';
import {
  describeProgress,
  formatAppName,
  offersOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { callApps } from '../errors';
import { ProgressLog } from '../progress';
import { requireConsul } from '../requireConsul';
import { pollUntil } from '../wait';
import { TaskContext } from './context';
import { watchActionRequired } from './result';
import { runLossless } from './runLossless';

/** Node IDs of the Raft peers that match no current server. */
export function stalePeerIds(view: AppView): string[] {
  return offersOf('remove-peer', view).map(it => it.nodeId);
}

const VOTERS_POLL_MS = 1_000;

/**
 * Whether there is a leader and the voters are exactly the desired replicas.
 */
function allVote(view: AppView): boolean {
  const wanted = view.identities.filter(({ role }) => role === 'replica');
  return (
    // The empty servers of a rebuild vote too.
    view.operation?.state !== 'running' &&
    view.quorum?.leader !== undefined &&
    view.quorum.voters === view.set.replicas &&
    wanted.every(({ member }) => member?.voter && member.raft !== 'unknown')
  );
}

/**
 * Waits until all servers of a Consul cluster are voters. Removes stale peers
 * once the status reports that Consul does not remove them itself.
 *
 * @throws Error on timeout or for `failOnActionRequired`, with the app's status.
 */
export async function awaitVoters(
  ref: AppRef,
  reason: string,
  context: TaskContext & { deadline: number; failOnActionRequired?: boolean },
): Promise<{ view: AppView; removed: string[] }> {
  const { apps, clock, credentials, deadline, logger, signal } = context;
  const log = new ProgressLog(logger);
  const removed: string[] = [];
  const isStuck = watchActionRequired();
  let last: AppView | undefined;
  const view = await pollUntil(
    async () => {
      last = await callApps('Cannot read the status of the servers', () =>
        apps.getApp(ref, { credentials, signal }),
      );
      requireConsul(last);
      log.log(describeProgress(last));
      if (allVote(last)) return last;
      const stalePeers =
        last.verdict.reason === 'GhostPeer' ? stalePeerIds(last) : [];
      for (const nodeId of stalePeers.filter(it => !removed.includes(it))) {
        const request = { repair: 'remove-peer', nodeId } as const;
        await runLossless(last, request, reason, context).catch(error => {
          // The next poll would repeat a removal that may have started.
          if (context.tracker.state !== 'unknown') throw error;
          throw new Error(error.message, { cause: error });
        });
        removed.push(nodeId);
      }
      return context.failOnActionRequired &&
        stalePeers.length === 0 &&
        isStuck(last, clock.now())
        ? last
        : undefined;
    },
    { clock, deadline, signal, logger, intervalMs: VOTERS_POLL_MS },
  );
  if (view && allVote(view)) return { view, removed };
  throw new Error(
    `Not all servers of ${formatAppName(ref)} are voters yet. ${last?.verdict.sentence ?? ''} ${last?.verdict.next?.sentence ?? "Check the app's tab."}`,
  );
}
