import { isReady } from '../identityState';
import { nextStep, operatorStep } from '../nextStep';
import { assessPatroni, patronictl } from '../replication/patroni';
import {
  MINUTE,
  PROBLEMS,
  memberEvidence,
  primaryFix,
  replicaFix,
} from '../replication/patroniAdvice';
import { AppCheck } from './AppCheck';
import { IdentityCheck, IdentityVerdict } from './IdentityCheck';

/** A running Patroni pod that is not a working copy. Before 4.1, such a pod is ready. */
export const checkReplication: IdentityCheck = ({ context, slot }) => {
  const { members, primary } = assessPatroni(context) ?? {};
  const member = members?.find(it => it.slot === slot);
  if (!member || ['primary', 'current', 'down'].includes(member.standing))
    return undefined;
  const { standing, forMs } = member;
  // Readiness explains a pod that has not reported yet.
  if (standing === 'unknown' && !isReady(slot.pod!)) return undefined;
  const [clause, limitMs] = PROBLEMS[standing] ?? [
    'has no primary, so writes fail',
    Infinity,
  ];
  const found: IdentityVerdict = {
    state: 'healing',
    mode: 'Healing',
    reason: 'CatchingUp',
    sentence: `The replica ${clause}.`,
    next: nextStep('Patroni reports every ten seconds.'),
    evidence: [memberEvidence(member)],
  };
  if (standing === 'without-primary')
    return { ...found, mode: 'Electing', reason: 'Electing' };
  if (standing === 'unknown' || standing === 'unconfirmed')
    return {
      ...found,
      state: 'unknown',
      ...(forMs < MINUTE
        ? { mode: 'StillLoading' }
        : {
            mode: 'MemberUnknown',
            reason: 'MemberUnknown',
            next: operatorStep(
              'Ask Patroni itself.',
              patronictl(context, slot, 'list'),
            ),
          }),
    };
  if (forMs < limitMs || !primary) return found;
  return {
    ...found,
    state: 'needs-person',
    mode: 'ReplicaNotFollowing',
    reason: 'ReplicaNotFollowing',
    sentence: `${found.sentence} A failover to it would lose writes.`,
    next: replicaFix(context, member, primary),
    evidence: [member, primary].map(memberEvidence),
  };
};

/** Patroni runs, and has no primary. */
export const checkPrimary: AppCheck = {
  modes: ['NoPrimary'],
  check({ context }) {
    const patroni = assessPatroni(context);
    const since = patroni?.clock.noPrimarySince;
    if (!patroni || since === undefined || context.now - since < MINUTE)
      return undefined;
    const { members } = patroni;
    const mayHaveOne = members.some(
      it => it.standing === 'unknown' && isReady(it.slot.pod!),
    );
    // A first start or a crash recovery can take longer.
    const isStarting = members.every(
      it => it.forMs < (PROBLEMS[it.standing]?.[1] ?? 0),
    );
    if (mayHaveOne || isStarting) return undefined;
    return {
      state: 'needs-person',
      reason: 'NoPrimary',
      sentence: 'There is no primary, so writes fail.',
      next: primaryFix(context, patroni),
      evidence: members.slice(0, 4).map(memberEvidence),
    };
  },
};
