import {
  RepairBackup,
  ServerPin,
} from '@stateful-apps/backstage-plugin-common';
import { ActionHandler, ActionContext } from './ActionContext';
import { consulApiOf } from './apiOf';
import { runAll } from './atOnce';
import { backupNames } from './backupNames';
import { saveVerified } from './keep';
import { readDiskSpace, requireDiskSpace, requireSpaceForBackup } from './diskSpace';
import { runInServer } from './runIn';
import { targetOf } from './targetOf';

/** Copies of the data, and what each server has applied, as far as it gives it. */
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
  // All of them are written at the same time, into the same room.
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
      what: `A snapshot of ${server.pod} may take`,
      // As it starts by its peers.json, Consul writes one that is not compressed.
      wanted: isRestarted ? disk.used ?? bytes : bytes,
      where: 'where its data lie',
      free: disk.free,
    });
    // A snapshot has the server rewrite the files that the copy is made of.
    await saveApplied(server, context);
  });
  return `The data of ${names} are in Backstage's database, encrypted, for a week.`;
};

export function saveCopy(
  server: ServerPin,
  context: ActionContext,
): Promise<RepairBackup> {
  const { nodeId } = server;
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
    // A server that has applied nothing since its start gives none; the copy has all.
    await context.note(
      `There is no stale snapshot of ${server.pod}: ${
        (error as Error).message
      }`,
    );
  }
}
