import { ANNOTATION_ACCEPTED_LOSS } from '@stateful-apps/backstage-plugin-common';
import { lacksLostData } from '@stateful-apps/engine/backups';
import { acceptedLossPatch } from '@stateful-apps/engine/operations';
import { isoTime, sleep } from '../../lib/clock';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { notesWithCode } from '../actions/backupSource';
import { UnfinishedError } from '../actions/errors';
import { sendPatch } from '../actions/objects';

const STAYS = 'The backup lacks the lost data, so the data loss status stays.';

/** Enough for two probes of each server. */
const ID_SECONDS = 25;

/** The cluster ID that a server shows from now on, unless the loss ends first or there is none. */
async function awaitClusterId({
  inputs,
  clock,
  signal,
}: ActionContext): Promise<string | undefined> {
  const since = isoTime(clock);
  for (let turn = 0; turn < ID_SECONDS && inputs()?.raft?.lost; turn++) {
    for (const probe of inputs()?.probes.values() ?? [])
      if (probe.kind === 'consul' && probe.clusterId && probe.at >= since)
        return probe.clusterId;
    await sleep(clock, 1_000, signal);
  }
  return undefined;
}

/** Clears `RecreatedEmpty` with the annotation that an operator would set. */
export const acceptLoss: ActionHandler<'accept-loss'> = async (
  { setUid },
  context,
) => {
  const { inputs, run, clock } = context;
  const { backup } = run.plan;
  const { raft } = inputs() ?? {};
  if (raft?.lost && backup && lacksLostData(backup, raft)) return STAYS;
  const [sent] = notesWithCode(context, 'restore-sent');
  // An upload does not say which cluster it is from.
  if (sent?.emptiedId && sent.emptiedId === (await awaitClusterId(context)))
    return STAYS;
  const { lost, recoveredAt = '' } = inputs()?.raft ?? {};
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
