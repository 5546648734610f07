import { schedulePatch } from '@stateful-apps/engine/operations';
import { ActionHandler } from './ActionContext';
import { sendPatch } from './objects';

export const setSchedule: ActionHandler<'set-schedule'> = async (
  { setUid, schedule },
  context,
) => {
  const patch = schedulePatch(context.run.ref.name, schedule);
  await sendPatch(context, patch, { uid: setUid });
  return 'The StatefulSet has the annotation.';
};
