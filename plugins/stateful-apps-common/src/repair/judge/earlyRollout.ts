import { evidence } from '../../assess/checks/check';
import { isReady } from '../../assess/identityState';
import {
  describeReplacedTogether,
  replacedTogether,
} from '../../assess/replacement';
import { updatesAtOnce } from '../../assess/rollout';
import { wholeSeconds } from '../../lib/format';
import { GuardResult } from '../../model';
import { JudgedApp, Round } from './Round';

/**
 * Refuses a rolling update that would stop more working pods at once than its
 * strategy allows, because they are ready but not yet available. A rollback may
 * be the fix, so it never waits.
 */
export function refuseEarlyRollout(
  { context, consul }: JudgedApp,
  rounds: readonly Round[],
): GuardResult | undefined {
  if (!rounds.some(it => it.isRolling && !it.revision)) return undefined;
  const { set, now } = context;
  const early = replacedTogether(context).filter(
    ({ pod }) => isReady(pod!) && !pod!.deletionTimestamp,
  );
  const allowed = updatesAtOnce(set);
  if (early.length <= allowed) return undefined;

  const readyAt = early
    .map(({ pod }) => pod!.conditions.find(it => it.type === 'Ready'))
    .map(it => Date.parse(it?.lastTransitionTime ?? '') || now)
    .sort((a, b) => b - a);
  // A rerun also requires a healthy Consul, and so its last server.
  const endsAt = readyAt[consul ? 0 : allowed] + set.minReadySeconds * 1000;
  const passesAt = wholeSeconds(new Date(endsAt).toISOString());
  const seconds = Math.ceil((endsAt - now) / 1000);
  return {
    guard: 'QuorumKept',
    outcome: 'fail',
    sentence: `A rollout is not safe yet. ${describeReplacedTogether(
      set,
      early,
    )} That ends in ${seconds} s, at ${passesAt}.`,
    evidence: [
      evidence(
        `StatefulSet/${set.name}`,
        'spec.minReadySeconds',
        set.minReadySeconds,
      ),
    ],
    passesAt,
  };
}
