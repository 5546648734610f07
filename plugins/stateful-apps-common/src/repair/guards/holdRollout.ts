import { keepsRaftData } from '../../assess/consul/keepsData';
import { IdentitySlot } from '../../assess/context/IdentitySlot';
import { serverContainer } from '../../assess/context/serverContainer';
import { listNames } from '../../assess/listNames';
import { GuardResult } from '../../model';
import { shellCommand } from '../../lib/shell';
import { RepairFacts } from '../facts/RepairFacts';
import { partitionCommand } from './partitionCommand';

type RolloutSubject = Pick<RepairFacts, 'context' | 'consul' | 'rollout'>;

/** Identities whose pods do not get to run a later template. */
function brokenSlots({ context }: RolloutSubject): IdentitySlot[] {
  const { currentRevision } = context.set.status;
  return context.slots.filter(slot => {
    const { pod, role } = slot;
    if (role !== 'replica' || !pod || pod.deletionTimestamp) return false;
    const isLater = pod.revision !== currentRevision;
    return isLater && serverContainer(context, slot)?.state !== 'running';
  });
}

/** Whether no data go with a pod that raft counts on. */
function isFree(
  { context, consul }: RolloutSubject,
  slot: IdentitySlot,
): boolean {
  const isInRaft = [...consul.serverStatuses.keys()].some(
    entry => entry.raft && entry.slot === slot,
  );
  return !isInRaft || keepsRaftData(context, slot, undefined, 'pod');
}

/**
 * How a person holds a roll-out while a lost quorum is repaired. One that is
 * stuck would go on in the middle of it, once there is a leader, and take the
 * server that was kept. Below the partition, pods are made anew by the template
 * of before, also those that the later one has broken.
 *
 * @internal
 */
export function pauseRolloutHint(
  subject: RolloutSubject,
): Required<Pick<GuardResult, 'sentence' | 'command'>> {
  const { set } = subject.context;
  const { namespace, startOrdinal, partition } = set;
  const broken = brokenSlots(subject);
  const last = Math.max(
    ...subject.rollout.turns.keys(),
    ...broken.map(({ ordinal }) => ordinal),
  );
  const hold = partitionCommand(set, last + 1 - startOrdinal);
  const letGo = partitionCommand(set, partition);
  const free = broken.filter(slot => isFree(subject, slot));
  const pods = free.map(({ name }) => name);
  const names = listNames(pods);
  const remade = names
    ? `, which has ${names} made anew by the template of before`
    : '';
  return {
    sentence: `It would replace servers in the middle of the repair. Hold it by the command${remade}. Once all is well, and the template too, let it go on: “${letGo}”.`,
    command: names
      ? [hold, shellCommand`kubectl -n ${namespace} delete pod ${pods}`].join(
          ' && ',
        )
      : hold,
  };
}
