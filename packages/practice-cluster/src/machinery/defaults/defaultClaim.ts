import { fillMissing } from './fillMissing';

/** A PVC, or a claim template of a StatefulSet. */
export function defaultClaim(claim: Record<string, any>): void {
  claim.spec ??= {};
  fillMissing(claim.spec, { volumeMode: 'Filesystem' });
  claim.status ??= {};
  fillMissing(claim.status, { phase: 'Pending' });
}
