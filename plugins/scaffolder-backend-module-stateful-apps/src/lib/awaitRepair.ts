import { ActionContext } from '@backstage/plugin-scaffolder-node';
import { JsonObject } from '@backstage/types';
import {
  AppRef,
  AppView,
  describeProgress,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { requireConsul } from './requireConsul';
import { callApps } from '../log/callApps';
import { ProgressLog } from '../wait/ProgressLog';
import { pollUntil } from './wait';
import { runRepair } from './runRepair';
import { stalePeerIds } from '../repair/ghostsOf';
import { RepairContext } from '../repair/RepairContext';

const VOTERS_POLL_MS = 1_000;

/** Whether each server that is wanted votes, and nobody else. */
function allVote(view: AppView): boolean {
  const wanted = view.identities.filter(({ role }) => role === 'replica');
  return (
    view.quorum?.leader !== undefined &&
    view.quorum.voters === view.set.replicas &&
    wanted.every(({ member }) => member?.voter && member.raft !== 'unknown')
  );
}

/**
 * Follows the servers of a Consul cluster until all of them vote. Voters that
 * exist no more are removed once the verdict says that Consul does not do it.
 *
 * @throws Error when time is up, with what is missing.
 */
export async function awaitVoters(
  ref: AppRef,
  reason: string,
  context: RepairContext & {
    ctx: Pick<ActionContext<JsonObject>, 'checkpoint' | 'isDryRun'>;
    deadline: number;
  },
): Promise<{ view: AppView; removed: string[] }> {
  const { apps, clock, credentials, deadline, logger, signal } = context;
  const log = new ProgressLog(logger);
  const removed: string[] = [];
  let last: AppView | undefined;
  const view = await pollUntil(
    async () => {
      last = await callApps('How the servers are is not known', () =>
        apps.getApp(ref, { credentials, signal }),
      );
      requireConsul(last);
      log.log(describeProgress(last));
      if (allVote(last)) return last;
      const ghosts =
        last.verdict.reason === 'GhostPeer' ? stalePeerIds(last) : [];
      for (const nodeId of ghosts.filter(it => !removed.includes(it))) {
        const request = { repair: 'remove-peer', nodeId } as const;
        await runRepair(last, request, reason, context);
        removed.push(nodeId);
      }
      return undefined;
    },
    { clock, deadline, signal, intervalMs: VOTERS_POLL_MS },
  );
  if (view) return { view, removed };
  throw new Error(
    `Not all servers of ${stringifyAppRef(ref)} vote yet. ${
      last?.verdict.sentence ?? ''
    } ${last?.verdict.next?.sentence ?? 'Look at its tab.'}`,
  );
}
