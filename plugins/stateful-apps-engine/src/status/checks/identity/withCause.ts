import { CAUSES } from '../../causes/CAUSES';
import {
  describeCause,
  findCause,
  findExitCause,
  FoundCause,
} from '../../causes/findCause';
import { timeSince } from '../../contextQueries';
import { THRESHOLDS } from '../../thresholds';
import { IdentityCase, IdentityVerdict } from '../IdentityCheck';
import { ReplicaReason } from '../ReplicaReason';

/** Reasons of a running replica that describe a symptom and no cause. */
const SYMPTOMS: ReadonlySet<string> = new Set<ReplicaReason>([
  'Electing',
  'LeaderNotSeen',
  'LogBehind',
  'MemberFailed',
  'MemberUnknown',
  'NonVoter',
  'NotInRaft',
  'NotReady',
  'NotStarted',
  'PageFails',
  'Rejoining',
]);

function explained(
  { context, consul }: IdentityCase,
  verdict: IdentityVerdict,
  cause: FoundCause,
): IdentityVerdict {
  const { sentence, next } = describeCause(context, [cause]);
  const wasStuck = verdict.state === 'needs-person';
  const stuckMode = consul ? 'MemberFailed' : 'NotReady';
  return {
    ...verdict,
    state: 'needs-person',
    mode: CAUSES[cause.code].mode ?? (wasStuck ? verdict.mode : stuckMode),
    // The message of a transient state promises a recovery that will not come.
    sentence:
      verdict.state === 'healing'
        ? sentence
        : `${verdict.sentence} ${sentence}`,
    next,
    evidence: [cause.evidence, ...verdict.evidence],
    cause,
  };
}

/**
 * Adds the cause that a log, event or probe error reveals to a replica's
 * verdict. A known cause does not clear with time, so the replica requires
 * action without the usual wait. The reason stays, and so does its start time.
 */
export function withCause(
  item: IdentityCase,
  verdict: IdentityVerdict,
): IdentityVerdict {
  const { context, slot } = item;
  const { reason, since, crashed } = verdict;
  if (crashed) {
    const cause = findExitCause(context, slot, crashed);
    return cause ? explained(item, verdict, cause) : verdict;
  }
  const cause = SYMPTOMS.has(reason) && findCause(context, slot);
  if (!cause) return verdict;
  if (CAUSES[cause.code].blocksProbes) {
    return {
      ...verdict,
      ...describeCause(context, [cause]),
      state: 'unknown',
      mode: 'AccessPrevented',
      evidence: [cause.evidence],
    };
  }
  const isLasting =
    verdict.state === 'needs-person' ||
    (timeSince(context, since) ?? 0) >= THRESHOLDS.explained;
  return isLasting ? explained(item, verdict, cause) : verdict;
}
