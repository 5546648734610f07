import { AssessContext } from '../context/AssessContext';
import { identityAt } from '../context/identityAt';
import { IdentitySlot } from '../context/IdentitySlot';
import { matchesNodeName } from './isNamedAs';
import { RosterEntry } from './RosterEntry';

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
