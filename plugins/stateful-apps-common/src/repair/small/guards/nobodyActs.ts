import { GuardResult } from '../../../model';
import { nobodyElseActsGuard } from '../../consul/guards/nobodyElseActs';
import { OperationCase } from '../SmallCase';

/**
 * As for a lost quorum, as far as it matters here.
 *
 * @param changes - `set`: a tool that puts back what its source says would undo
 * it. `rollout`: the same, and a roll-out that is under way is what it is about.
 * @internal
 */
export function noOtherActorGuard(
  { context, rollout, source }: OperationCase,
  changes: 'pods' | 'set' | 'rollout' = 'pods',
): GuardResult {
  const result = nobodyElseActsGuard.check({
    context,
    rollout: changes === 'rollout' ? { ...rollout, moving: false } : rollout,
    ...(source && changes !== 'pods' && { source }),
  });
  return { guard: nobodyElseActsGuard.name, ...result };
}
