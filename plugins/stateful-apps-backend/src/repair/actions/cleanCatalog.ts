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
      `Left to you, as no repairToken is set: take the nodes ${nodeIds.join(
        ', ',
      )} out of the catalog where they are still in it.`,
    );
  }
  for (const nodeId of nodeIds) {
    const command = 'delete-node';
    await retryFor(context, DELETE_MS, () =>
      runInServer(context, currentServer(context, pod), { command, nodeId }),
    );
  }
  return 'The servers of before are not in the catalog any more.';
};
