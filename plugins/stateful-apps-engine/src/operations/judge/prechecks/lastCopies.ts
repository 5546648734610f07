import { listNames, majorityOf } from '../../../common';
import { keepsRaftData } from '../../../status/consul/keepsData';
import { IdentitySlot } from '../../../status/context';
import { OperationCase } from '../../facts/OperationCase';
import { isUp, JudgedApp, Round } from '../Round';

/**
 * Why a round may destroy data that the working cluster does not have, although
 * all of its voters are up to date.
 *
 * @param emptied - The replicas that restart without the data that they may have.
 */
export function findOtherHistory(
  app: JudgedApp,
  { stopped, deletedClaims, releasedClaims }: Round,
  emptied: readonly IdentitySlot[] = [],
): string | undefined {
  const { inputs, claims } = app.context;
  const bound = [...deletedClaims, ...releasedClaims].filter(
    name => claims.get(name)?.phase === 'Bound',
  );
  const up = stopped.filter(slot => isUp(app, slot));
  // The leader can overwrite a restarted server's data with its own snapshot.
  if (inputs.lineage?.merge && [...bound, ...emptied, ...up].length > 0) {
    return 'Two clusters have merged, so their servers have different data although all of them vote. Save a snapshot of each side, and separate them first.';
  }
  const earlier = bound.filter(name =>
    up.every(({ pod }) => !pod?.volumes.some(it => it.claimName === name)),
  );
  return inputs.raft?.lost && earlier.length > 0
    ? `The cluster has lost data, and PVC ${listNames(earlier)} may have the last copy of it. Recover the data or accept the loss first, as the app's status describes.`
    : undefined;
}

/**
 * Why the voters that remain cannot replace data that goes with a pod or with a
 * scale-down. The forecast counts a lagging voter as a copy.
 *
 * @param isCaughtUp - Whether a replica will have all writes before the round starts.
 */
export function findLaggingCopies(
  subject: OperationCase,
  { stopped, releasedClaims }: Round,
  isCaughtUp: (slot: IdentitySlot) => boolean,
): string | undefined {
  const { context, outside } = subject;
  const others = context.slots.filter(
    slot => slot.role === 'replica' && !stopped.includes(slot),
  );
  const lagging = others.filter(it => isUp(subject, it) && !isCaughtUp(it));
  const isEphemeral = stopped.some(
    slot =>
      isUp(subject, slot) && !keepsRaftData(context, slot, undefined, 'pod'),
  );
  const majority = majorityOf(others.length + outside.length);
  const needed = releasedClaims.length > 0 ? majority : Number(isEphemeral);
  const copies =
    others.filter(isCaughtUp).length + outside.filter(it => it.isAlive).length;
  if (lagging.length === 0 || copies >= needed) return undefined;
  return `The data of ${listNames(stopped.map(({ name }) => name))} would be deleted, but ${listNames(lagging.map(({ name }) => name))} ${lagging.length > 1 ? 'have' : 'has'} not caught up. Wait, or restart the lagging servers first.`;
}
