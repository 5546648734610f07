import { GuardResult, wholeSeconds } from '../../../common';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { evidence } from '../../../status/evidence';
import { isReady } from '../../../status/identityState';
import {
  describeReplacedTogether,
  replacedTogether,
} from '../../../status/rollout/replacement';
import { updatesAtOnce } from '../../../status/rollout/rollout';
import { JudgedApp, Round } from '../Round';

/** The working pods that a rolling update would stop at once because they are not yet available, if its strategy allows fewer. */
function earlyPods(context: AssessContext, round?: Round): IdentitySlot[] {
  const early = replacedTogether(context).filter(
    ({ pod, ordinal }) =>
      isReady(pod!) &&
      !pod!.deletionTimestamp &&
      round?.stopped.some(it => it.ordinal === ordinal),
  );
  return early.length > updatesAtOnce(context.set) ? early : [];
}

/** A rollback may be the fix, so it only names the pods that stop together. */
export function noteEarlyRollback(
  { context }: JudgedApp,
  rounds: readonly Round[],
): string[] {
  const early = earlyPods(
    context,
    rounds.find(it => it.isRolling && it.revision),
  );
  return early.length > 0 ? [describeReplacedTogether(context.set, early)] : [];
}

/** Refuses any other rolling update that would stop working pods together, and says when that ends. */
export function refuseEarlyRollout(
  { context, consul }: JudgedApp,
  rounds: readonly Round[],
): GuardResult | undefined {
  const { set, now } = context;
  const early = earlyPods(
    context,
    rounds.find(it => it.isRolling && !it.revision),
  );
  if (early.length === 0) return undefined;

  const readyAt = early
    .map(({ pod }) => pod!.conditions.find(it => it.type === 'Ready'))
    .map(it => Date.parse(it?.lastTransitionTime ?? '') || now)
    .sort((a, b) => b - a);
  // A rerun also requires a healthy Consul, and so its last server.
  const endsAt =
    readyAt[consul ? 0 : updatesAtOnce(set)] + set.minReadySeconds * 1000;
  const passesAt = wholeSeconds(new Date(endsAt).toISOString());
  const seconds = Math.ceil((endsAt - now) / 1000);
  return {
    guard: 'QuorumKept',
    outcome: 'fail',
    sentence: `A rollout is not safe yet. ${describeReplacedTogether(set, early)} That ends in ${seconds} s, at ${passesAt}.`,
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
