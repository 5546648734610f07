import { evidence } from '../checks/check';
import { isLive } from '../context/isLive';
import { unknownReason } from '../context/whyUnknown';
import { IdentityCheck } from './IdentityVerdict';

/** Nothing about an identity is known while its pods are not. @internal */
export const checkReadable: IdentityCheck = ({ context, slot }) => {
  if (isLive(context, 'pods')) return undefined;
  const freshness = context.freshness.get('pods');
  return {
    state: 'unknown',
    mode: 'Unreadable',
    reason: 'PodsUnknown',
    sentence: `Not known: ${unknownReason(context, 'pods')}.`,
    evidence: [
      evidence(`Pod/${slot.name}`, 'watch', freshness?.state ?? 'loading'),
    ],
  };
};
