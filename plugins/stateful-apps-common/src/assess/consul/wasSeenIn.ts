import { AssessContext } from '../context/AssessContext';
import { IdentitySlot } from '../context/IdentitySlot';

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
