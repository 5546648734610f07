import {
  GatewayError,
  RepairTarget,
} from '@stateful-apps/backstage-plugin-node';
import { ActionContext, ActionHandler } from './ActionContext';
import { blockAgain } from './borrowedFields';
import { restoreTarget, restoreThrough } from './restorePath';
import { retryFor } from './retryFor';
import { backupNames } from './saveData';
import { runInServer } from './servers';

/**
 * Generous, because the cluster stays empty until the restore, and a new
 * cluster can change its leader or restart a server.
 */
const RESTORE_MS = 180_000;

/**
 * Restores at most once: some clients cannot be blocked, and a second restore
 * would discard their writes.
 */
export const restoreSnapshot: ActionHandler<'restore-snapshot'> = async (
  { pod },
  context,
) => {
  const { backups, run } = context;
  const name = provenSnapshot(context);
  await retryFor(context, RESTORE_MS, async () => {
    const target = restoreTarget(context, pod);
    if (await isRestored(context, target)) return;
    const snapshot = await backups.read(run.id, name);
    if (!snapshot) throw new Error(`${name} was not saved.`);
    await restoreThrough(context, target, snapshot);
  });
  // The runner checks the block only between steps, and a sync can lift it during this one.
  await blockAgain(
    run.plan.steps.flatMap(({ action }) =>
      action?.type === 'hold-clients' ? action.services : [],
    ),
    context,
  ).catch(error => {
    if (!(error instanceof GatewayError)) throw error;
  });
  return `${name} was restored.`;
};

/**
 * Whether the cluster has the marker key of `prove-copy`. If not, notes how
 * many keys the restore will discard.
 */
async function isRestored(
  context: ActionContext,
  target: RepairTarget,
): Promise<boolean> {
  const keys = await runInServer(context, target, { command: 'count-keys' });
  if (keys === 'marked') return true;
  if (keys !== '0') {
    const [were, are] =
      keys === '1' ? ['1 key was', 'it is'] : [`${keys} keys were`, 'they are'];
    await context.note(
      `${were} written to the new cluster before the restore, so ${are} lost.`,
      { isLoss: true },
    );
  }
  return false;
}

function provenSnapshot({ run }: ActionContext): string {
  for (const { action } of run.plan.steps) {
    if (action?.type === 'prove-copy') {
      return backupNames.snapshot(action.server);
    }
  }
  throw new Error(
    'The plan has no step that verifies a copy, so there is no snapshot to restore.',
  );
}
