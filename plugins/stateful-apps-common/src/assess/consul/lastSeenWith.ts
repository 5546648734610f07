import { IdentityIncarnation } from '../../model';
import { AssessContext } from '../context/AssessContext';
import { IdentitySlot } from '../context/IdentitySlot';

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
