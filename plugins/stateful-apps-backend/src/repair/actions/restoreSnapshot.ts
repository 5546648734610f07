import { RepairTarget } from '@stateful-apps/backstage-plugin-node';
import { ActionContext, ActionHandler } from './ActionContext';
import { restoreTarget, restoreThrough } from './restorePath';
import { retryFor } from './retryFor';
import { backupNames } from './saveData';
import { runInServer } from './servers';

/** The cluster is empty until then: a new one may change its leader or restart a server meanwhile. */
const RESTORE_MS = 180_000;

/** Once only: not every client can be kept away, and what they have written since would be lost. */
export const restoreSnapshot: ActionHandler<'restore-snapshot'> = async (
  { pod },
  context,
) => {
  const { backups, hold } = context;
  const name = provenSnapshot(context);
  await retryFor(context, RESTORE_MS, async () => {
    const target = restoreTarget(context, pod);
    if (await isRestored(context, target)) return;
    const snapshot = await backups.read(hold.id, name);
    if (!snapshot) throw new Error(`${name} was not saved.`);
    await restoreThrough(context, target, snapshot);
  });
  return `${name} was restored.`;
};

/** Whether the cluster has the key that `prove-copy` wrote. If not, all that it has is about to be lost, and is told. */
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
