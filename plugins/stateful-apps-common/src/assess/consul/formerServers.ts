import { IdentityIncarnation } from '../../model';
import { AssessContext, IdentitySlot } from '../context';
import { identityAt } from '../contextQueries';
import { matchesNodeName } from './addresses';
import { RosterEntry } from './roster';

/** Whether a server was last seen in the very pod that an identity has now. @internal */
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

/** What an identity was when it was last seen to run a server. @internal */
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

/** The identity that a server was of, whose pod is another by now, or was removed when fewer were wanted. @internal */
export function formerIdentity(
  context: AssessContext,
  { name, nodeId }: RosterEntry,
): IdentitySlot | undefined {
  const { slots, inputs } = context;
  const byName = slots.find(slot => matchesNodeName(name, slot.name));
  if (byName || !nodeId) return byName;
  const change = inputs.history.find(({ from }) => from.nodeId === nodeId);
  const slot = slots.find(each => each.ordinal === change?.ordinal);
  if (slot) return slot;
  // A name alone does not tell: higher ordinals may run in another cluster.
  const [last] = Object.entries(inputs.incarnations ?? {}).find(
    ([, incarnation]) => incarnation.nodeId === nodeId,
  ) ?? [change?.ordinal];
  return last === undefined ? undefined : identityAt(context, Number(last));
}
