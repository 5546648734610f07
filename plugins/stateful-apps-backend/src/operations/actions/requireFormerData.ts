import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  RepairTarget,
  ServerCommand,
} from '@stateful-apps/backstage-plugin-node';
import { runAll } from '../../lib/async';
import { ActionContext } from './ActionContext';
import { runInServer } from './servers';

/**
 * Checks that the servers hold the data from before the loss. Agreement does
 * not prove that, because the servers of a new, empty cluster agree too.
 *
 * @throws Error if the data is not found.
 */
export async function requireFormerData(
  context: ActionContext,
  servers: readonly RepairTarget[],
): Promise<void> {
  requireFormerLog(context);
  const { run } = context;
  if (restores(run) && !isSettled(run)) await requireRestored(context, servers);
}

/**
 * Journals the verification first, because a run that resumes after a crash no
 * longer finds the key.
 */
export async function deleteRestoredMarker(
  context: ActionContext,
  server: RepairTarget,
): Promise<void> {
  const { run, note } = context;
  if (!restores(run)) return;
  if (!isSettled(run)) {
    await note('Every server has the restored data.', {
      code: 'restore-verified',
    });
  }
  await runInServer(context, server, {
    command: 'delete-marker',
    marker: 'restored',
  }).catch((error: Error) =>
    note(`Could not delete the repair's marker key: ${error.message}`),
  );
}

function restores({ plan }: RepairRun): boolean {
  return plan.steps.some(({ action }) => action?.type === 'restore-snapshot');
}

function isSettled({ steps }: RepairRun): boolean {
  return steps.some(({ notes }) =>
    notes.some(({ code }) => code === 'restore-verified'),
  );
}

/**
 * The Raft index continues after both a `peers.json` recovery and a snapshot
 * restore.
 */
function requireFormerLog({ run, inputs }: ActionContext): void {
  const [best] = run.plan.survivors;
  const probes = [...(inputs()?.probes.values() ?? [])];
  // A hidden log has no index to reach, but a survivor that started empty has another node ID.
  const ids = probes.flatMap(it => (it.kind === 'consul' && it.nodeId) || []);
  if (best.isLogHidden && ids.length > 0 && !ids.includes(best.nodeId))
    throw new Error(
      `No server has the node ID of ${best.name}. The saved copy contains that server's data.`,
    );
  const isReached = probes.some(
    probe =>
      probe.kind === 'consul' &&
      (probe.raft?.lastLogIndex ?? 0) >= best.lastIndex,
  );
  if (isReached) return;
  throw new Error(
    `No server's Raft log reaches index ${best.lastIndex}, the last entry of ${best.name}. The saved copy contains that server's data.`,
  );
}

/**
 * Checks the marker key that `prove-copy` wrote last. Nothing else writes it.
 */
async function requireRestored(
  { run, gateway, signal }: ActionContext,
  servers: readonly RepairTarget[],
): Promise<void> {
  const command: ServerCommand = {
    command: 'read-marker',
    marker: 'restored',
    value: run.id,
  };
  await runAll(servers, async server => {
    const { exitCode } = await gateway.run(server, command, { signal });
    if (exitCode === 0) return;
    throw new Error(
      `Cannot confirm that ${server.pod} has the restored data. The saved snapshot contains it.`,
    );
  });
}
