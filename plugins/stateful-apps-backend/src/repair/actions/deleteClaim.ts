import { ActionHandler } from './ActionContext';
import { deleteIfExists } from './deleteIfThere';

export const deleteClaim: ActionHandler<'delete-claim'> = async (
  { claim, claimUid },
  context,
) => {
  const ref = { resource: 'persistentvolumeclaims', name: claim } as const;
  await deleteIfExists(context, ref, { uid: claimUid });
  return `Claim ${claim} goes with the pod that uses it.`;
};
