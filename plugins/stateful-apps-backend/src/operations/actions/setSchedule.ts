import { schedulePatch } from '@stateful-apps/engine/operations';
import { ActionHandler } from './ActionContext';
import { sendPatch } from './objects';

export const setSchedule: ActionHandler<'set-schedule'> = async (
  action,
  context,
) => {
  const patch = schedulePatch(context.run.ref.name, action);
  await sendPatch(context, patch, { uid: action.setUid });
  return 'The StatefulSet has the annotation.';
};
