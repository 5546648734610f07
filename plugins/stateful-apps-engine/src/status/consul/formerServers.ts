import { IdentityIncarnation } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { identityAt } from '../contextQueries';
import { matchesNodeName } from '../observed/addresses';
import { RosterEntry } from './RosterEntry';

/** Whether a server was last seen in the replica's current pod. */
export function wasSeenIn(
  { inputs }: AssessContext,
  { ordinal, pod }: IdentitySlot,
  nodeId: string | undefined,
): boolean {
  const last = inputs.incarnations?.[ordinal];
  return (
    nodeId !== undefined && last?.nodeId === nodeId && last.podUid === pod?.uid
  );
}

/** The replica's last recorded incarnation that ran this server. */
export function lastSeenWith(
  { inputs }: AssessContext,
  { ordinal }: IdentitySlot,
  nodeId: string | undefined,
): IdentityIncarnation | undefined {
  const last = inputs.incarnations?.[ordinal];
  if (nodeId !== undefined && last?.nodeId === nodeId) return last;
  return inputs.history.findLast(
    change => change.ordinal === ordinal && change.from.nodeId === nodeId,
  )?.from;
}

/**
 * The replica that ran a server, if its pod has since been replaced or scaled
 * away.
 */
export function formerIdentity(
  context: AssessContext,
  { name, nodeId, leftover }: RosterEntry,
): IdentitySlot | undefined {
  if (leftover) return identityAt(context, leftover.ordinal);
  const { slots, inputs } = context;
  const byName = slots.find(slot => matchesNodeName(name, slot.name));
  if (byName || !nodeId) return byName;
  const change = inputs.history.find(({ from }) => from.nodeId === nodeId);
  const slot = slots.find(each => each.ordinal === change?.ordinal);
  if (slot) return slot;
  // The name alone is not enough: higher ordinals may run in another cluster.
  const [last] = Object.entries(inputs.incarnations ?? {}).find(
    ([, incarnation]) => incarnation.nodeId === nodeId,
  ) ?? [change?.ordinal];
  return last === undefined ? undefined : identityAt(context, Number(last));
}
