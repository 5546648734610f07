import { execCommand, GuardResult } from '../../../common';
import { evidence } from '../../../status/evidence';
import { failedGuard, OperationCase } from '../../facts/OperationCase';
import { nobodyElseActsGuard } from './nobodyElseActs';

/**
 * Runs a command that shows cluster-wide state on one of the Consul servers.
 */
export function listServersCommand(
  { servers, context: { set } }: OperationCase,
  command: string,
): string {
  const first = servers[0]?.name ?? `${set.name}-${set.startOrdinal}`;
  return execCommand(set, first, command);
}

/** Changing Raft or copying its data requires a leader with a quorum. */
export function hasLeaderGuard(subject: OperationCase): GuardResult {
  const { consul, view } = subject;
  const leader = consul?.quorum.leader;
  const object = `Consul/${view.ref.name}`;
  const found = {
    evidence: [evidence(object, '/v1/status/leader', leader ?? 'none')],
    command: listServersCommand(
      subject,
      'consul operator raft list-peers -stale',
    ),
  };
  if (!consul?.views.length && !consul?.quorumLost) {
    return {
      guard: 'HasLeader',
      outcome: 'unknown',
      sentence:
        'No server has answered, so the leader is unknown. This operation requires a leader.',
      ...found,
    };
  }
  return leader
    ? {
        guard: 'HasLeader',
        outcome: 'pass',
        sentence: `${leader} is the leader.`,
        ...found,
      }
    : failedGuard(
        'HasLeader',
        `${consul.quorum.sentence} This operation requires a leader.`,
        found,
      );
}

/**
 * The `NobodyElseActs` precheck for a maintenance operation.
 *
 * @param expectsRollout - Whether a rollout in progress is what the operation resolves.
 */
export function noOtherActorGuard(
  { context, rollout }: OperationCase,
  { expectsRollout = false } = {},
): GuardResult {
  const result = nobodyElseActsGuard.check({
    context,
    rollout: expectsRollout ? { ...rollout, moving: false } : rollout,
  });
  return { guard: nobodyElseActsGuard.name, ...result };
}
