import {
  PodPin,
  RepairAction,
  ServerPin,
} from '@stateful-apps/backstage-plugin-common';
import { shellCommand } from '@stateful-apps/backstage-plugin-common/internal';
import { LockLostError } from '../journal/RepairJournal';
import { ActionContext } from './ActionContext';
import { readPod, runsAsPinned } from './pods';
import { arePeersStaged, hasReadPeers, unstagePeers } from './recoverPeers';
import { retryFor } from './retryFor';

const UNDO_MS = 60_000;

/**
 * Reverts the preparation for a point of no return, if the action has not taken
 * effect.
 *
 * @returns whether everything was reverted, or instructions for what an
 * operator must remove.
 */
export async function undoAction(
  action: RepairAction,
  context: ActionContext,
): Promise<boolean | string> {
  if (action.type === 'delete-pods') return areUntouched(context, action.pods);
  if (action.type !== 'recover-peers') return false;
  const { servers } = action;
  if (!(await areUntouched(context, servers))) return false;
  if (arePeersStaged(context.run)) {
    const read = await retryFor(context, UNDO_MS, () =>
      Promise.all(servers.map(it => hasReadPeers(context, it))),
    );
    if (read.includes(true)) return false;
    await context.note(
      'No server has read its peers.json, so the files are being removed.',
      { code: 'peers-unstaged' },
    );
  }
  const left = await Promise.all(servers.map(it => unstage(context, it)));
  return left.filter(Boolean).join(' ') || true;
}

async function areUntouched(
  context: ActionContext,
  pins: ReadonlyArray<PodPin | ServerPin>,
): Promise<boolean> {
  const pods = await Promise.all(pins.map(({ pod }) => readPod(context, pod)));
  return pins.every((pin, index) => {
    const pod = pods[index];
    return (
      pod?.metadata.uid === pin.podUid &&
      !pod.metadata.deletionTimestamp &&
      (!('containerId' in pin) || runsAsPinned(pod, pin))
    );
  });
}

async function unstage(
  context: ActionContext,
  server: ServerPin,
): Promise<string | undefined> {
  const { run } = context;
  try {
    await retryFor(context, UNDO_MS, () => unstagePeers(context, [server]));
    return undefined;
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof LockLostError) throw error;
    const { pod, container, dataPath } = server;
    const file = `${dataPath}/raft/peers.json`;
    const command = shellCommand`kubectl -n ${run.ref.namespace} exec ${pod} -c ${container} -- rm -f ${file}`;
    return `peers.json may still exist in ${pod}, and Consul would apply it at its next start (${(error as Error).message}). Remove it: ${command}`;
  }
}
