import { schedulePatch } from '@stateful-apps/engine/operations';
import { sendPatch } from '../volumes/objects';
import { ActionHandler } from './ActionContext';

export const setSchedule: ActionHandler<'set-schedule'> = async (
  { setUid, schedule },
  context,
) => {
  const patch = schedulePatch(context.run.ref.name, schedule);
  await sendPatch(context, patch, { uid: setUid });
  return 'The StatefulSet has the annotation.';
};
