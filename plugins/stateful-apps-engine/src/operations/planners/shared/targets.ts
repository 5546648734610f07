import { GuardResult, PodFacts } from '../../../common';
import { failedGuard, OperationCase } from '../../facts/OperationCase';
import { Survivor } from '../../facts/RepairFacts';
import { listServersCommand } from '../../judge/prechecks/commonGuards';

/** @returns the replica's pod, or a failed precheck if it has none. */
export function podOf(
  { context }: OperationCase,
  ordinal: number,
): PodFacts | GuardResult {
  const name = `${context.set.name}-${ordinal}`;
  const pod = context.slots.find(slot => slot.ordinal === ordinal)?.pod;
  return pod ?? failedGuard('Applies', `Pod ${name} does not exist.`);
}

/**
 * @returns the pod to replace, or a failed precheck if it is missing or already
 * terminating.
 */
export function podToReplace(
  subject: OperationCase,
  ordinal: number,
): PodFacts | GuardResult {
  const pod = podOf(subject, ordinal);
  return 'guard' in pod || !pod.deletionTimestamp
    ? pod
    : failedGuard('Applies', `${pod.name} is already being deleted.`);
}

/**
 * Pods that will not become ready without intervention, by ascending ordinal.
 */
export function brokenPods({ context, identities }: OperationCase): PodFacts[] {
  return context.slots.flatMap(({ ordinal, pod, role }) => {
    const identity = identities.get(ordinal);
    const isBroken =
      role === 'replica' &&
      (identity?.state === 'needs-person' || identity?.wait?.for === 'node') &&
      !identity.pod?.ready &&
      !pod?.deletionTimestamp;
    return pod && isBroken ? [pod] : [];
  });
}

/**
 * The server that receives cluster-wide requests: the leader, if it responds.
 */
export function pickServer(subject: OperationCase): Survivor | GuardResult {
  const { servers } = subject;
  return (
    servers.find(({ isLeader }) => isLeader) ??
    servers[0] ??
    failedGuard(
      'HasLeader',
      'No server reports its Raft log and membership, so no server can run this operation.',
      {
        outcome: 'unknown',
        command: listServersCommand(subject, 'consul info'),
      },
    )
  );
}
