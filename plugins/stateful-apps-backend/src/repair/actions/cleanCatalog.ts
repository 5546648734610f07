import { ActionHandler } from './ActionContext';
import { UnfinishedError } from './errors';
import { retryFor } from './retryFor';
import { currentServer, lacksToken, runInServer } from './servers';

const DELETE_MS = 60_000;

/** By id: a server that runs has the name of the one before it. */
export const cleanCatalog: ActionHandler<'mend-catalog'> = async (
  { pod, nodeIds },
  context,
) => {
  const isLeft = await retryFor(context, DELETE_MS, () =>
    lacksToken(context, currentServer(context, pod)),
  );
  if (isLeft) {
    throw new UnfinishedError(
      `No repairToken is set. Deregister these nodes manually if they are still in the Consul catalog: ${nodeIds.join(
        ', ',
      )}.`,
    );
  }
  for (const nodeId of nodeIds) {
    const command = 'delete-node';
    await retryFor(context, DELETE_MS, () =>
      runInServer(context, currentServer(context, pod), { command, nodeId }),
    );
  }
  return 'Deregistered the former servers from the Consul catalog.';
};
