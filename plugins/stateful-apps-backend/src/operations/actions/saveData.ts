import {
  RepairBackup,
  ServerPin,
} from '@stateful-apps/backstage-plugin-common';
import {
  GatewayError,
  RepairTarget,
  ServerContent,
} from '@stateful-apps/backstage-plugin-node';
import { defersTokenCheck } from '@stateful-apps/engine/operations';
import { isPeerChangeRefusal } from '../../gateway/snapshotRefusal';
import { runAll } from '../../lib/async';
import { checkArchive, WrongDataError } from '../backup/archive';
import { ActionContext, ActionHandler } from './ActionContext';
import {
  GROW_VOLUME,
  readDiskSpace,
  requireDiskSpace,
  requireSpaceForBackup,
} from './diskSpace';
import { retryFor } from './retryFor';
import { consulApiOf, runInServer, targetOf } from './servers';

/** The names of the files that a repair saves for a server. */
export const backupNames = {
  data: ({ pod }: ServerPin) => `${pod}-data.tar.gz`,
  staleSnapshot: ({ pod }: ServerPin) => `${pod}-stale.snap`,
  /** A consistent snapshot. */
  snapshot: ({ pod }: ServerPin) => `${pod}.snap`,
};

/** A broken transfer must not read as damage to the only copy. */
function explainFailure(cause: Error): string {
  const next = cause instanceof WrongDataError ? '' : ' Try again.';
  return `${cause.message.replace(/[.]?$/, '.')} The server's data is unchanged.${next}`;
}

/**
 * Saves what a server sends, and verifies it by reading it back. Only a verified
 * copy is listed and replaces an earlier one.
 *
 * @throws Error if the copy cannot be read back or is not what was expected.
 */
export async function saveVerified(
  { gateway, backups, hold, signal, note }: ActionContext,
  from: { target: RepairTarget; content: ServerContent },
  as: { name: string; expected: Parameters<typeof checkArchive>[1] },
): Promise<RepairBackup> {
  const { name, expected } = as;
  const bytes = gateway.save(from.target, from.content, { signal });
  const saved = await backups.save(hold, name, bytes, async stored => {
    try {
      await checkArchive(stored, expected);
    } catch (cause) {
      throw new Error(
        `${name} failed verification and was discarded. ${explainFailure(cause as Error)}`,
        { cause },
      );
    }
  });
  const size = Math.ceil(saved.bytes / 1024);
  await note(
    `Saved and read back: ${name}, ${size} KiB, SHA-256 ${saved.sha256}.`,
  );
  return saved;
}

/**
 * Saves each server's data directory and, if the server provides one, a stale
 * snapshot.
 */
export const saveData: ActionHandler<'save-data'> = async (
  { servers },
  context,
) => {
  const names = servers.map(({ pod }) => pod).join(' and ');
  const found = await Promise.all(
    servers.map(async server => ({
      server,
      disk: await readDiskSpace(context, targetOf(context.run.ref, server)),
    })),
  );
  // All copies are written at the same time, to the same disk.
  const used = found.reduce((sum, { disk }) => sum + (disk.used ?? 0), 0);
  await requireSpaceForBackup(context, names, { used });
  const isRestarted = context.run.plan.steps.some(
    ({ action }) => action?.type === 'recover-peers',
  );
  await runAll(found, async ({ server, disk }) => {
    if (isRestarted) {
      // Fails now, instead of after `peers.json` is in place.
      const target = targetOf(context.run.ref, server);
      await runInServer(context, target, { command: 'read-pid' });
    }
    const { bytes } = await saveCopy(server, context);
    requireDiskSpace({
      what: `A snapshot of ${server.pod} may need`,
      // When it recovers from peers.json, Consul writes an uncompressed
      // snapshot.
      wanted: isRestarted ? (disk.used ?? bytes) : bytes,
      where: 'on its data volume',
      free: disk.free,
      fix: GROW_VOLUME,
    });
    // Taken after the copy, because a snapshot makes the server rewrite its
    // files.
    await saveApplied(server, context);
  });
  return `Saved the data of ${names} in Backstage's database. It is encrypted and kept for a week.`;
};

function saveCopy(
  server: ServerPin,
  context: ActionContext,
): Promise<RepairBackup> {
  // The gateway writes a missing node-id file, which would confirm any recorded ID.
  const nodeId = defersTokenCheck(context.run.plan) ? undefined : server.nodeId;
  const target = { ...targetOf(context.run.ref, server), nodeId };
  return saveVerified(
    context,
    { target, content: 'data' },
    {
      name: backupNames.data(server),
      expected: { data: { nodeId: server.nodeId } },
    },
  );
}

async function saveApplied(
  server: ServerPin,
  context: ActionContext,
): Promise<void> {
  const { ref } = context.run;
  const target = {
    ...targetOf(ref, server),
    ...consulApiOf(ref, context.inputs()),
  };
  try {
    await saveVerified(
      context,
      { target, content: 'stale-snapshot' },
      { name: backupNames.staleSnapshot(server), expected: 'snapshot' },
    );
  } catch (error) {
    context.signal.throwIfAborted();
    // A server that has applied nothing since its start returns no snapshot.
    // The copy has everything.
    await context.note(
      `Could not save a stale snapshot of ${server.pod}: ${(error as Error).message}`,
    );
  }
}

/**
 * Falls back to copying the data directory, which needs no token, if Consul
 * refuses the snapshot because of ACLs.
 */
export const saveSnapshot: ActionHandler<'save-snapshot'> = async (
  { server },
  context,
) => {
  const { ref } = context.run;
  const target = {
    ...targetOf(ref, server),
    ...consulApiOf(ref, context.inputs()),
  };
  const name = backupNames.snapshot(server);
  await requireSpaceForBackup(
    context,
    server.pod,
    await readDiskSpace(context, target),
  );
  try {
    // Only a refusal after a peer change is retried.
    await retryFor(context, 0, () =>
      saveVerified(
        context,
        { target, content: 'snapshot' },
        { name, expected: 'snapshot' },
      ),
    );
  } catch (error) {
    if (isPeerChangeRefusal(error)) {
      throw new Error(
        'Consul still takes no snapshot, because its Raft peers have just changed. Try again when all servers are voters.',
        { cause: error },
      );
    }
    if (!(error instanceof GatewayError && error.reason === 'invalid')) {
      throw error;
    }
    await context.note(`Consul refused to take a snapshot: ${error.message}`);
    await saveCopy(server, context);
    return `Saved the data of ${server.pod} in Backstage's database. It is encrypted and kept for a week.`;
  }
  return "Saved a snapshot of all data in Backstage's database. It is encrypted and kept for a week.";
};
