import { reportFacts } from '../../assess/members/evidence';
import { ForecastCase } from '../../forecast/ForecastCase';
import { GuardResult } from '../../model';
import { Round } from './Round';

/**
 * Whether a round may cost a vote in an app that has a member health provider.
 * Adding pods, or replacing members that are down, cannot, and may be the only
 * way back to a quorum.
 *
 * @internal
 */
export function stopsMembers(
  { members }: ForecastCase,
  { stopped }: Round,
): boolean {
  return (members?.states ?? []).some(
    ({ slot, isDown }) =>
      !isDown && stopped.some(({ ordinal }) => ordinal === slot.ordinal),
  );
}

/** Why no running member may be stopped, whatever the forecast is. @internal */
export function refuseByMembers({
  members,
}: ForecastCase): GuardResult | undefined {
  if (!members) return undefined;
  const { quorum, states, provider } = members;
  const found = { guard: 'QuorumKept', evidence: reportFacts(states) } as const;
  if (quorum.canLose === undefined) {
    const cause = states.find(({ view }) => view.error)?.view.error;
    const fix = provider.accessProblem && provider.accessHint;
    const sentence = [quorum.sentence, cause, fix].filter(Boolean).join(' ');
    return { ...found, outcome: 'unknown', sentence };
  }
  for (const { slot, view } of states) {
    const problem = view.problems?.find(it => it.severity === 'critical');
    if (!problem) continue;
    const sentence = `${slot.name}: ${problem.message} Fix that first.`;
    return { ...found, outcome: 'fail', sentence };
  }
  return undefined;
}
