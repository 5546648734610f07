import { ANNOTATION_ACCEPTED_LOSS } from '@stateful-apps/backstage-plugin-common';
import { placeRestored } from '@stateful-apps/engine/backups';
import { acceptedLossPatch } from '@stateful-apps/engine/operations';
import { isoTime } from '../../lib/clock';
import { ActionHandler } from '../actions/ActionContext';
import { notesWithCode } from '../actions/backupSource';
import { UnfinishedError } from '../actions/errors';
import { sendPatch } from '../actions/objects';

/** Clears `RecreatedEmpty` with the annotation that an operator would set. */
export const acceptLoss: ActionHandler<'accept-loss'> = async (
  { setUid },
  context,
) => {
  const { inputs, run, clock } = context;
  const { backup } = run.plan;
  const facts = inputs();
  const { lost, recoveredAt = '' } = facts?.raft ?? {};
  if (facts && lost && backup && placeRestored(backup, facts) !== 'expected')
    return 'Nothing shows that the backup has the lost data, so the data loss status stays.';
  const [sent] = notesWithCode(context, 'restore-sent');
  // Another backend may have missed the cluster ID that has just ended the loss here.
  if (!lost && !(Date.parse(recoveredAt) >= Date.parse(run.approvedAt)))
    return 'The app has no data loss status.';
  if (lost && Date.parse(lost.at) > Date.parse(sent.at)) {
    throw new UnfinishedError(
      `A data loss was detected at ${lost.at}, after the restore began. Check the data before you acknowledge that loss.`,
    );
  }
  const patch = acceptedLossPatch(run.ref.name, isoTime(clock));
  await sendPatch(context, patch, { uid: setUid });
  return `The StatefulSet has the annotation ${ANNOTATION_ACCEPTED_LOSS}, so the data loss status is cleared.`;
};
