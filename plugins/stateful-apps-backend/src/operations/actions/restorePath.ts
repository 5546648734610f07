import { toError } from '@backstage/errors';
import {
  AppInputs,
  cleanText,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  RepairTarget,
  RestoreFacts,
} from '@stateful-apps/backstage-plugin-node';
import { emptyClusterFix, isConsulChart } from '@stateful-apps/engine/status';
import { ActionContext } from './ActionContext';
import { Caller, requireDataSpace, requireDiskSpace } from './diskSpace';
import { currentServer } from './servers';

const MAX_MESSAGE_LENGTH = 600;

/** Consul did not respond, so it is unknown whether a restore would work. */
export class NoResponseError extends Error {}

/** The `snapshotToken` is not known to work in a cluster without the current data. */
export class EmptyClusterError extends Error {
  /** @param problem - The message without its fix. */
  constructor(
    readonly problem: string,
    readonly isUnread: boolean,
  ) {
    super(
      `${problem} Set snapshotToken to that token, or configure this one as initial_management; see dist-packages/docs/consul-access.md#set-the-snapshot-token.`,
    );
  }
}

/**
 * The server that runs in `pod` now, addressed with the `snapshotToken`: a new
 * cluster knows no other token until the restore.
 *
 * @throws Error if the pod does not run.
 */
export function restoreTarget(
  context: ActionContext,
  pod: string,
): RepairTarget {
  return { ...currentServer(context, pod), credential: 'snapshot' };
}

/**
 * Proves that a snapshot can be restored through this server: address, port,
 * TLS, token, tools and disk space. Changes nothing, and needs no leader.
 *
 * @throws Error that names the cause and the fix.
 */
export async function checkRestorePath(
  context: Caller,
  target: RepairTarget,
  options: {
    /** The temp space that the restore needs: the archive plus its `state.bin`. */
    snapshotBytes?: number;
    /** The size of `state.bin`, which each server stores in its data directory. */
    stateBytes?: number;
    /** The servers that get the data. Default: `successors`. */
    receivers?: readonly RepairTarget[];
    /** Whether the token with this AccessorID is in the snapshot, and so survives the restore. */
    snapshotHasToken?: (accessorId: string) => boolean | Promise<boolean>;
    /** Empty servers that started after `target`. Their configuration is the one that a new cluster gets. */
    successors?: readonly RepairTarget[];
    /** Called if the temp files would count against the server's memory limit. */
    onTempInMemory?: () => void;
    /** Called if only its description shows that the token is the initial one. */
    onTokenAssumed?: () => void;
  } = {},
): Promise<void> {
  const { snapshotBytes, snapshotHasToken, successors = [] } = options;
  const servers = [target, ...successors];
  const facts = await Promise.all(
    servers.map(server => readFacts(context, server, server !== target)),
  );
  for (const [index, { tempFreeBytes }] of facts.entries()) {
    requireDiskSpace({
      what: 'Restoring the snapshot needs',
      wanted: snapshotBytes,
      where: `in the temp directory of ${servers[index].pod}`,
      free: tempFreeBytes,
    });
  }
  await requireDataSpace(
    context,
    options.receivers ?? successors,
    options.stateBytes,
  );
  const [{ token, isTempInMemory }, ...others] = facts;
  if (isTempInMemory) options.onTempInMemory?.();
  if (!token) return;
  const newer = others.flatMap(it => it.token?.isConfigured ?? []);
  const isRecreated =
    newer.length > 0
      ? newer.every(Boolean)
      : (token.isConfigured ?? token.isInitial);
  const isUnread = newer.length === 0 && token.isConfigured === undefined;
  if (isRecreated && isUnread) options.onTokenAssumed?.();
  if (isRecreated) return;
  if (token.accessorId && (await snapshotHasToken?.(token.accessorId))) return;
  throw new EmptyClusterError(
    `snapshotToken of ${token.setting} is not the servers' acl.tokens.initial_management token, the only token that works both in an empty cluster and after a restore.`,
    isUnread,
  );
}

/** The obstacle in an error of `checkRestorePath`, with its fix. `undefined` if the check got no answer. */
export function obstacleIn(
  error: unknown,
  inputs: AppInputs,
  fix?: string,
): string | undefined {
  if (error instanceof EmptyClusterError && isConsulChart(inputs.statefulSet))
    return `${error.problem} ${fix ?? emptyClusterFix(inputs)}`;
  const { name, message } = toError(error);
  return name === 'Error' && !(error instanceof NoResponseError)
    ? message
    : undefined;
}

/**
 * Replaces all of the cluster's data with a snapshot, in one attempt. An error
 * can arrive after the data was replaced: check before trying again.
 */
export function restoreThrough(
  { gateway, signal }: ActionContext,
  target: RepairTarget,
  snapshot: AsyncIterable<Uint8Array>,
): Promise<void> {
  return gateway.load(target, 'snapshot', snapshot, { signal });
}

async function readFacts(
  { gateway, signal }: Caller,
  server: RepairTarget,
  isEmpty: boolean,
): Promise<RestoreFacts> {
  const { exitCode, stdout, stderr } = await gateway.run(
    server,
    { command: 'read-restore-facts', isEmpty },
    { signal },
  );
  if (exitCode === 0) return JSON.parse(stdout);
  const reason = cleanText(stderr.trim(), MAX_MESSAGE_LENGTH);
  const message = `A snapshot cannot be restored through ${server.pod}. ${reason}`;
  throw stdout === 'no-response'
    ? new NoResponseError(message)
    : new Error(message);
}
