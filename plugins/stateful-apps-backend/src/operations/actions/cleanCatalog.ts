import { ActionHandler } from './ActionContext';
import { UnfinishedError } from './errors';
import { retryFor } from './retryFor';
import {
  checkDeferredToken,
  currentServer,
  lacksToken,
  runInServer,
} from './servers';

const DELETE_MS = 60_000;

/**
 * Deregisters by node ID, because each new server has the name of its
 * predecessor.
 */
export const cleanCatalog: ActionHandler<'mend-catalog'> = async (
  { pod, nodeIds },
  context,
) => {
  const isManual = await retryFor(context, DELETE_MS, () =>
    lacksToken(context, currentServer(context, pod)),
  );
  const left = `Deregister these nodes manually if they are still in the Consul catalog: ${nodeIds.join(', ')}.`;
  if (isManual) throw new UnfinishedError(`No repairToken is set. ${left}`);
  await retryFor(context, DELETE_MS, () => checkDeferredToken(context, left));
  for (const nodeId of nodeIds) {
    const command = 'delete-node';
    await retryFor(context, DELETE_MS, () =>
      runInServer(context, currentServer(context, pod), { command, nodeId }),
    );
  }
  return 'Deregistered the former servers from the Consul catalog.';
};
