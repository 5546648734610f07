import { GuardResult, listNames, majorityOf } from '../../../common';
import { ForecastCase } from '../../../forecast/ForecastCase';
import { reportFacts } from '../../../status/members/evidence';
import { MemberState } from '../../../status/members/memberStates';
import { Round } from '../Round';

function isStopped({ stopped }: Round, { slot }: MemberState): boolean {
  return stopped.some(({ ordinal }) => ordinal === slot.ordinal);
}

/**
 * Whether a round may cost the majority of an app that has a member health
 * provider. Adding pods, or replacing members that are down, cannot, and may be
 * the only way back to a quorum. Scaling them away can make an outage permanent.
 */
export function risksMajority(
  { members, view }: ForecastCase,
  round: Round,
): boolean {
  if (!members) return false;
  // A restore of all volumes stops all members on purpose, and they return with their data.
  if (round.keptClaims.length > 0 && round.stopped.length > 1) return false;
  const { states, quorum, membership } = members;
  if (states.some(it => !it.isDown && isStopped(round, it))) return true;
  const { replicas = Infinity } = round;
  if (quorum.leader || replicas >= view.set.replicas) return false;
  return replicas < majorityOf(membership?.voters ?? states.length);
}

/**
 * Refuses a round whose majority needs a voter with an unknown health check. A
 * member with a stalled disk still reports its role.
 */
export function refuseUnconfirmedMajority(
  { members }: ForecastCase,
  round: Round,
): GuardResult | undefined {
  const voters = members?.membership?.responding.filter(it => it.isAvailable);
  if (!voters) return undefined;
  const serving = voters.filter(({ report }) => report?.serving);
  const silent = voters.filter(it => !serving.includes(it));
  const stopping = serving.filter(it => isStopped(round, it)).length;
  const left = serving.length - (round.isRolling ? 1 : stopping);
  const isEnough = left >= (members?.quorum.needed ?? 0);
  if (isEnough || stopping === 0 || silent.length === 0) return undefined;
  const names = listNames(silent.map(({ slot }) => slot.name));
  return {
    guard: 'QuorumKept',
    outcome: 'unknown',
    sentence: `The majority would depend on ${names}, whose health check gave no result.`,
    evidence: reportFacts(silent),
  };
}

/** Refuses a round that stops a member whose app objects to that. */
export function refuseBlockedStop(
  { members }: ForecastCase,
  round: Round,
): GuardResult | undefined {
  const state = members?.states.find(
    it => it.view.stopBlocker && isStopped(round, it),
  );
  return (
    state && {
      guard: 'QuorumKept',
      outcome: 'fail',
      sentence: `${state.slot.name} must not be stopped now. ${state.view.stopBlocker}`,
      evidence: reportFacts([state]),
    }
  );
}

/** Why no running member may be stopped, whatever the forecast is. */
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
    const problem = view.problems?.find(
      it => it.severity === 'critical' && !it.effect,
    );
    if (!problem) continue;
    const sentence = `${slot.name}: ${problem.message} Fix that first.`;
    return { ...found, outcome: 'fail', sentence };
  }
  return undefined;
}
