import { ClaimFacts, ClaimView } from '../../model';
import { AssessContext } from '../context/AssessContext';
import { explainClaim } from './explainClaim';
import { pinnedNodes } from './nodeAffinity';

/** @internal */
export function claimView(
  context: AssessContext,
  claim: ClaimFacts,
): ClaimView {
  const view: ClaimView = {
    name: claim.name,
    phase: claim.phase,
  };
  const explanation = explainClaim(context, claim);
  if (explanation) view.why = explanation.why;
  const { requestedBytes, actualBytes } = claim;
  if (requestedBytes !== undefined && requestedBytes !== actualBytes) {
    view.requestedBytes = requestedBytes;
  }
  if (actualBytes !== undefined) view.actualBytes = actualBytes;
  if (claim.storageClassName) view.storageClass = claim.storageClassName;
  if (claim.accessModes.length > 0) view.accessModes = claim.accessModes;
  if (claim.volumeName) {
    view.volume = claim.volumeName;
    const volume = context.persistentVolumes.get(claim.volumeName);
    if (volume?.reclaimPolicy) view.reclaimPolicy = volume.reclaimPolicy;
    const pinnedTo =
      volume && (pinnedNodes(context, volume) ?? volume.pinnedToZones);
    if (pinnedTo) view.pinnedTo = pinnedTo;
  }
  if (claim.deletionTimestamp) view.deletionAt = claim.deletionTimestamp;
  return view;
}
