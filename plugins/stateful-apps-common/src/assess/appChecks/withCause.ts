import { AppVerdict, FailureMode } from '../../model';
import { AppCase } from '../checks/app/AppCheck';

/** Reasons of a replica that explain why a quorum is missing. */
const CAUSES = new Set(['KilledByProbe', 'RejoinAgeExceeded', 'SharedVolume']);

const EFFECTS: readonly FailureMode[] = [
  'AllLost',
  'QuorumLost',
  'QuorumAway',
  'RecreatedEmpty',
  'NoLeader',
];

/** A verdict on the quorum outranks those on replicas, and must not hide its own cause. @internal */
export function withCause(
  { identities }: AppCase,
  verdict: AppVerdict,
): AppVerdict {
  const cause = identities.find(it => CAUSES.has(it.verdict.reason));
  if (!cause || !EFFECTS.includes(verdict.reason)) return verdict;
  // After a data loss, the steps that protect the remaining data come first.
  const isEnough =
    verdict.reason === 'QuorumAway' || verdict.reason === 'NoLeader';
  return {
    ...verdict,
    state: 'needs-person',
    sentence: `${verdict.sentence} ${cause.view.name}: ${cause.verdict.sentence}`,
    ...(isEnough && { next: cause.verdict.next }),
  };
}
