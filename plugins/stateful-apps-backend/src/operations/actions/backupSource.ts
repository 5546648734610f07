import { toError } from '@backstage/errors';
import {
  BackupManifest,
  KeySelection,
  RepairNote,
} from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import {
  RepairTarget,
  ServerCommand,
} from '@stateful-apps/backstage-plugin-node';
import { SnapshotState } from '@stateful-apps/engine/backups';
import { digestSnapshot } from '../../consulBackups/archive/contents';
import { RestoreSource } from '../../consulBackups/types';
import { LockLostError } from '../journal/RepairJournal';
import { ActionContext } from './ActionContext';
import { isOutcomeUnknown, UnfinishedError } from './errors';
import { retryFor } from './retryFor';
import { currentServers, runInServer } from './servers';

/** Long enough for an election, or for Consul to finish a change of its Raft configuration. */
export const LEADER_RETRY_MS = 30_000;

/** A stored backup that a restore reads. */
export interface OpenBackup {
  manifest: BackupManifest;
  read(): AsyncIterable<Uint8Array>;
  digest(selection?: KeySelection): Promise<SnapshotState>;
}

/** Throws if this backend replica runs without backups, as after a change of the config. */
export function requireSource({ restoreSource }: ActionContext): RestoreSource {
  if (restoreSource) return restoreSource;
  throw new Error(
    'Backups are disabled on this backend. Set `statefulApps.backups.enabled` to `true`.',
  );
}

export async function openBackup(
  context: ActionContext,
  id: string,
): Promise<OpenBackup> {
  const { repository } = requireSource(context);
  const manifest = await repository.find(id);
  if (!manifest) throw new Error(`The backup ${id} no longer exists.`);
  const read = () => repository.read(manifest, { signal: context.signal });
  return {
    manifest,
    read,
    digest: selection => digestSnapshot(read(), selection),
  };
}

/** The server that reports to be the leader. */
export function findLeader(
  servers: readonly RepairTarget[],
  inputs: AppInputs | undefined,
): RepairTarget | undefined {
  return servers.find(({ podUid }) => {
    const probe = inputs?.probes.get(podUid);
    return probe?.kind === 'consul' && probe.raft?.state === 'Leader';
  });
}

/** The server to send requests to: the leader if it is known, else any running server. */
export function pickServer(context: ActionContext): RepairTarget {
  const servers = currentServers(context);
  const server = findLeader(servers, context.inputs()) ?? servers[0];
  if (!server) throw new Error('No Consul server is running.');
  return server;
}

/** Digests a consistent snapshot of the running cluster, without storing it. */
export function digestLive(
  context: ActionContext,
  selection?: KeySelection,
  onKey?: Parameters<typeof digestSnapshot>[2],
): Promise<SnapshotState> {
  const { gateway, signal } = context;
  return retryFor(context, LEADER_RETRY_MS, () =>
    digestSnapshot(
      gateway.save(pickServer(context), 'snapshot', { signal }),
      selection,
      onKey,
    ),
  );
}

/** Runs a command that is safe to repeat, and retries it during an election. */
export function runInLeader(
  context: ActionContext,
  command: ServerCommand,
): Promise<string> {
  return retryFor(context, LEADER_RETRY_MS, () =>
    runInServer(context, pickServer(context), command),
  );
}

/** Whether the runner repeats the step, or another backend replica has taken over. */
export function mustRetry({ signal }: ActionContext, error: unknown): boolean {
  return (
    signal.aborted || error instanceof LockLostError || isOutcomeUnknown(error)
  );
}

/** Runs a cleanup whose failure must not fail a restore that has taken effect. */
export async function leftToOperator<T>(
  context: ActionContext,
  instruction: string,
  cleanup: () => Promise<T>,
): Promise<T> {
  try {
    return await cleanup();
  } catch (error) {
    if (mustRetry(context, error)) throw error;
    throw new UnfinishedError(`${instruction} Cause: ${errorSentence(error)}`);
  }
}

/** The message of an error as a complete sentence. */
export function errorSentence(error: unknown): string {
  return toError(error).message.trim().replace(/\.?$/, '.');
}

/** Notes that the journal held when this attempt of the step began. */
export function notesWithCode(
  { run }: ActionContext,
  code: RepairNote['code'],
): RepairNote[] {
  return run.steps.flatMap(({ notes }) => notes).filter(it => it.code === code);
}
