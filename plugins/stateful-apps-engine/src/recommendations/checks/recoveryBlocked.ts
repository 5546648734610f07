import {
  isPolicyDenial,
  listNames,
  RECOVERY_NAMES,
  RecoveryCheck,
} from '../../common';
import { lastRecoveryCheck } from '../../status/consul/chartAccess';
import { evidence } from '../../status/evidence';
import { AdviceCheck } from '../AdviceCheck';

/** Which recoveries are or may be blocked, and each obstacle once with its fix. `undefined` if none is. */
export function describeBlocked({
  scenarios,
}: RecoveryCheck): { sentence: string; remedy: string } | undefined {
  const blocked = scenarios.filter(it => it.obstacle);
  if (blocked.length === 0) return undefined;
  const [certain, possible] = ['blocked', 'not-checked'].map(outcome =>
    listNames(
      blocked.flatMap(it =>
        it.outcome === outcome ? RECOVERY_NAMES[it.scenario] : [],
      ),
    ),
  );
  return {
    sentence: [
      certain && `An obstacle would stop ${certain}.`,
      possible && `An admission rule may block ${possible}.`,
    ]
      .filter(Boolean)
      .join(' '),
    remedy: [...new Set(blocked.map(it => it.obstacle))].join(' '),
  };
}

/** The last recovery check has found a standing obstacle. */
export const recoveryBlocked: AdviceCheck = {
  reason: 'RecoveryBlocked',
  check({ context: { inputs }, name }) {
    const last = lastRecoveryCheck(inputs);
    const found = last && describeBlocked(last);
    if (!found) return undefined;
    const { checkedAt, podRejection, scenarios } = last;
    const isCertain = scenarios.some(it => it.outcome === 'blocked');
    return {
      severity: 'high',
      sentence: found.sentence,
      risk: podRejection
        ? `A pod that is deleted, evicted or lost ${isPolicyDenial(podRejection) ? 'may' : 'does'} not return.`
        : `After a loss, the app ${isCertain ? 'stays' : 'may stay'} down or without its data until the obstacle is removed.`,
      remedy: `${found.remedy} Then select Check now in the What if sub-tab.`,
      where: 'In the rule, setting or object that the fix names.',
      evidence: [evidence(name, 'recovery check', 'blocked', checkedAt)],
    };
  },
};
