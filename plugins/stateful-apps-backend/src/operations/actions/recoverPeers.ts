import {
  RepairAction,
  RepairRun,
  ServerPin,
} from '@stateful-apps/backstage-plugin-common';
import { ServerCommand } from '@stateful-apps/backstage-plugin-node';
import { runAll, runAllSettled } from '../../lib/async';
import { sleep } from '../../lib/clock';
import { UnconfirmedError } from '../../lib/errors';
import { LockLostError } from '../journal/RepairJournal';
import { ActionContext, ActionHandler } from './ActionContext';
import { ActionUndoneError } from './errors';
import { stillRunning } from './pods';
import { retryFor } from './retryFor';
import { runInServer, targetOf } from './servers';

/**
 * Whether every server was given its `peers.json` and removal has not begun.
 * A file that is missing then was read by Consul.
 */
export function arePeersStaged({ steps }: RepairRun): boolean {
  const codes = steps.flatMap(({ notes }) => notes.map(({ code }) => code));
  return (
    codes.lastIndexOf('peers-staged') > codes.lastIndexOf('peers-unstaged')
  );
}

/**
 * Whether Consul has restarted and read its `peers.json`. The API server can
 * learn of the restart much later. Until then the pod shows the old container,
 * but commands already run in the new one.
 */
export async function hasReadPeers(
  context: ActionContext,
  server: ServerPin,
): Promise<boolean> {
  const { run, hold } = context;
  const command = { command: 'read-peers', fence: hold.fence } as const;
  return (
    (await runInServer(context, targetOf(run.ref, server), command)) === ''
  );
}

/** Removes `peers.json` before Consul reads it. */
export function unstagePeers(
  context: ActionContext,
  servers: readonly ServerPin[],
): Promise<void> {
  const { run, hold } = context;
  const command = { command: 'unstage-peers', fence: hold.fence } as const;
  return runAll(servers, server =>
    runInServer(context, targetOf(run.ref, server), command),
  );
}

/** The kubelet checks once a second whether a container has exited. */
const NOTICE_MS = 2_000;

/** A kubelet that cannot reach the API server waits 10 s before it retries. */
const END_MS = 45_000;

/**
 * Writes `peers.json` to all servers before any restarts. A failure until then
 * removes the files. The first restart is the point of no return: failures are
 * retried for the remaining servers. No new file is written then, because a
 * server that read the first one may already be the leader.
 *
 * Only the first server is a voter. Once it has read its file, the others
 * follow without a restart: it may have added more servers by then, and a
 * server that read the file so late would not know them.
 */
export const recoverPeers: ActionHandler<'recover-peers'> = async (
  action,
  context,
) => {
  const { servers } = action;
  const isStaged = arePeersStaged(context.run);
  const left = isStaged
    ? await withUnreadPeers(context, servers)
    : await stillRunning(context, servers);
  const other = servers.find(server => !left.includes(server));
  // No file was written yet, so the restarted server still has its old peers.
  if (other && !context.isRepeated) {
    throw new ActionUndoneError(
      `${other.pod} was replaced or has restarted. Nothing was changed.`,
    );
  }
  const [best] = servers;
  if (!left.includes(best)) {
    await unstageFollowers(context, left);
    return left.length > 0
      ? `${best.pod} has restarted; ${namesOf(left)} did not need a restart.`
      : `${best.pod} has restarted.`;
  }
  if (!isStaged) await stage(context, action, left);
  await restart(context, left, left.length < servers.length);
  return `Consul was restarted in ${namesOf(servers)}.`;
};

async function stage(
  context: ActionContext,
  { servers, peers }: RepairAction & { type: 'recover-peers' },
  left: readonly ServerPin[],
): Promise<void> {
  const { fence } = context.hold;
  const isBegun = left.length < servers.length;
  try {
    await runAll(left, server =>
      runOn(context, server, { command: 'stage-peers', peers, fence }),
    );
  } catch (error) {
    context.signal.throwIfAborted();
    if (isBegun) tryAgain(error);
    await unstagePeers(context, servers);
    const { message } = error as Error;
    if (context.isRepeated) {
      throw new Error(
        `${message} peers.json was removed. It is unknown whether an earlier attempt restarted a server.`,
      );
    }
    throw new ActionUndoneError(
      `${message} No server was restarted, and peers.json was removed.`,
    );
  }
  await context.note('Wrote the same peers.json to every surviving server.', {
    code: 'peers-staged',
  });
}

/**
 * An unreachable follower must not hold up the new leader. `verify` removes any
 * remaining file.
 */
async function unstageFollowers(
  context: ActionContext,
  servers: readonly ServerPin[],
): Promise<void> {
  try {
    await unstagePeers(context, servers);
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof LockLostError) throw error;
    const names = namesOf(servers);
    const { message } = error as Error;
    await context.note(
      `peers.json may still exist in ${names}. It is removed before the repair finishes. Error: ${message}`,
    );
  }
}

/** @param isBegun - whether other servers have already restarted. */
async function restart(
  context: ActionContext,
  servers: readonly ServerPin[],
  isBegun: boolean,
): Promise<void> {
  const { fence } = context.hold;
  const failures = await runAllSettled(servers, server =>
    runOn(context, server, { command: 'restart-server', fence }),
  );
  // Checking runs a command in the container, and containerd reports no exit
  // while a command starts there. That would delay Consul's restart.
  await sleep(context.clock, NOTICE_MS, context.signal);
  // The command can die with its container, so only the container's exit
  // counts.
  await retryFor(context, END_MS, async () => {
    const running = await withUnreadPeers(context, servers);
    if (running.length === 0) return;
    const [first] = running;
    const why = failures.get(first)?.message ?? 'The cause is unknown.';
    const error = new Error(`Consul was not restarted in ${first.pod}: ${why}`);
    if (isBegun || running.length < servers.length) tryAgain(error);
    throw error;
  });
}

/** The servers that have a `peers.json` and are not known to have read it. */
async function withUnreadPeers(
  context: ActionContext,
  servers: readonly ServerPin[],
): Promise<ServerPin[]> {
  const left = new Set(await stillRunning(context, servers));
  await runAllSettled([...left], async server => {
    if (await hasReadPeers(context, server)) left.delete(server);
  });
  return [...left];
}

/**
 * Has the runner retry the step: no server may keep an unread `peers.json` once
 * another has applied it.
 */
function tryAgain(error: unknown): never {
  throw new UnconfirmedError((error as Error).message);
}

function runOn(
  context: ActionContext,
  server: ServerPin,
  command: ServerCommand,
): Promise<string> {
  return runInServer(context, targetOf(context.run.ref, server), command);
}

function namesOf(servers: readonly ServerPin[]): string {
  return servers.map(({ pod }) => pod).join(' and ');
}
