import {
  RepairAction,
  RepairRun,
  ServerPin,
} from '@stateful-apps/backstage-plugin-common';
import { ServerCommand } from '@stateful-apps/backstage-plugin-node';
import { runAll, runAllSettled } from '../../lib/async';
import { sleep } from '../../lib/clock';
import { LockLostError, UnconfirmedError } from '../journal/RepairJournal';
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
 * Whether Consul has started again by the `peers.json` that it was given. The
 * API server may hear of that much later: until then its pod shows the container
 * of before, and what is run in that one gets into the new one.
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

/** Takes `peers.json` away again, before Consul reads it. */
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

/** A kubelet looks once a second whether a container has ended. */
const NOTICE_MS = 2_000;

/** A kubelet that did not reach the API server tries again after 10 s only. */
const END_MS = 45_000;

/**
 * All servers have the file before the first of them reads it. What fails until
 * then takes it away again; from the first restart on there is only the way
 * forward, and what failed is tried again for those that are left. Nobody is
 * given another file then: whoever has read the first one may lead by now.
 *
 * The first one alone has a vote. Once it has read its file, the others follow
 * as they are: it may have taken in more servers by then, and whoever read the
 * file so late would not know them.
 */
export const recoverPeers: ActionHandler<'recover-peers'> = async (
  action,
  context,
) => {
  const { servers } = action;
  const isStaged = arePeersStaged(context.run);
  const left = isStaged
    ? await yetToRead(context, servers)
    : await stillRunning(context, servers);
  const other = servers.find(server => !left.includes(server));
  // Nobody was told anything yet, and it would go on as before.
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
      tell(context, server, { command: 'stage-peers', peers, fence }),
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

/** Whoever leads by now is not held up by one that is not reached: `verify` takes away what is left. */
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

/** @param isBegun - whether others have started again before. */
async function restart(
  context: ActionContext,
  servers: readonly ServerPin[],
  isBegun: boolean,
): Promise<void> {
  const { fence } = context.hold;
  const failures = await runAllSettled(servers, server =>
    tell(context, server, { command: 'restart-server', fence }),
  );
  // To look takes a command in the container, and containerd tells of no end
  // while one starts there: Consul would start again later.
  await sleep(context.clock, NOTICE_MS, context.signal);
  // The command may end with its container: what counts is whether that did.
  await retryFor(context, END_MS, async () => {
    const running = await yetToRead(context, servers);
    if (running.length === 0) return;
    const [first] = running;
    const why = failures.get(first)?.message ?? 'The cause is unknown.';
    const error = new Error(`Consul was not restarted in ${first.pod}: ${why}`);
    if (isBegun || running.length < servers.length) tryAgain(error);
    throw error;
  });
}

/** Those that were given their file, and of which nobody knows that they have read it. */
async function yetToRead(
  context: ActionContext,
  servers: readonly ServerPin[],
): Promise<ServerPin[]> {
  const left = new Set(await stillRunning(context, servers));
  await runAllSettled([...left], async server => {
    if (await hasReadPeers(context, server)) left.delete(server);
  });
  return [...left];
}

/** Nobody may keep a file that is not read while another one goes by it. */
function tryAgain(error: unknown): never {
  throw new UnconfirmedError((error as Error).message);
}

function tell(
  context: ActionContext,
  server: ServerPin,
  command: ServerCommand,
): Promise<string> {
  return runInServer(context, targetOf(context.run.ref, server), command);
}

function namesOf(servers: readonly ServerPin[]): string {
  return servers.map(({ pod }) => pod).join(' and ');
}
