import { majorityOf } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { replicationEvidence } from './description';
import { describeLostServices, roleOf } from './roles';
import { servingPods } from './siblings';

/**
 * The ready pods that appear to serve the app's clients, and whether they are a majority.
 *
 * @param ready - How many of the app's own pods are ready.
 */
export function remainingServers(
  context: AssessContext,
  ready: number,
  countsVoters: boolean,
): { left: number; isMajority: boolean } {
  let [left, all] = [ready, context.set.replicas];
  for (const sibling of context.inputs.siblings ?? []) {
    const serving = servingPods(context, sibling, countsVoters);
    left += serving;
    // A sibling without a ready pod has no labels to show whether it served.
    if (serving > 0 || sibling.ready.length === 0) all += sibling.replicas;
  }
  return { left, isMajority: left >= majorityOf(all) };
}

/** Whether one of these replicas is the primary, or the only pod of a Service. */
export function hasSoleServer(
  context: AssessContext,
  slots: readonly IdentitySlot[],
): boolean {
  return (
    slots.some(it => roleOf(context, it)?.isPrimary) ||
    describeLostServices(context, slots).length > 0
  );
}

/**
 * Whether there is evidence that the other replicas serve every client: they are
 * observed or stated to be copies, or to be independent. Ready pods are no evidence.
 *
 * @param down - The replicas that stop, together or in turn.
 * @param ready - The fewest of the app's own pods that are ready meanwhile.
 */
export function othersKeepServing(
  context: AssessContext,
  down: readonly IdentitySlot[],
  ready: number,
): boolean {
  const { data, votes, primary } = replicationEvidence(context).known;
  if (data?.value !== 'all' && data?.value !== 'own') return false;
  const isVoting = votes?.value === true;
  const { left, isMajority } = remainingServers(context, ready, isVoting);
  const hasKnownPrimary = context.slots.some(
    it => roleOf(context, it)?.isPrimary,
  );
  const stopsPrimary =
    primary === 'inside' && down.length === context.slots.length;
  return (
    left > 0 &&
    (isMajority || (!isVoting && (!primary || hasKnownPrimary))) &&
    !stopsPrimary &&
    !hasSoleServer(context, down)
  );
}
