import {
  ClaimView,
  PodVolumeFacts,
  VolumeMountFacts,
  VolumeView,
} from '../../model';
import { AssessContext, IdentitySlot } from '../context';
import { hasData, unknownReason } from '../contextQueries';
import { claimView } from './claimViews';
import { claimSurvival, sourceSurvival } from './survival';

function absentClaim(
  context: AssessContext,
  slot: IdentitySlot,
  volume: string,
): Pick<ClaimView, 'phase' | 'comesWithPod'> & { why: string } {
  if (!hasData(context, 'persistentvolumeclaims')) {
    const why = `Unknown: ${unknownReason(context, 'persistentvolumeclaims')}.`;
    return { phase: 'Unknown', why };
  }
  const hasTemplate = context.set.claimTemplates.some(
    ({ name }) => name === volume,
  );
  return hasTemplate && !slot.pod
    ? {
        phase: 'Missing',
        why: 'The PVC is created with the next pod.',
        comesWithPod: true,
      }
    : { phase: 'Missing', why: 'The PVC does not exist.' };
}

function addClaim(
  context: AssessContext,
  slot: IdentitySlot,
  claimName: string,
  view: VolumeView,
) {
  const claim = context.claims.get(claimName);
  if (claim) {
    view.claim = claimView(context, claim);
    if (view.source === 'ephemeral') return;
    Object.assign(view, claimSurvival(context, claim));
    return;
  }
  const absent = absentClaim(context, slot, view.name);
  view.claim = { name: claimName, ...absent };
  if (view.source === 'ephemeral') return;
  view.survival = 'unknown';
  view.sentence = absent.why;
}

function addUsage(
  context: AssessContext,
  slot: IdentitySlot,
  view: VolumeView,
) {
  const { pod } = slot;
  if (!pod) return;
  const usage = context.inputs.usage.find(
    item => item.podUid === pod.uid && item.volume === view.name,
  );
  if (!usage) return;
  view.usedBytes = usage.usedBytes;
  view.capacityBytes = usage.capacityBytes;
  if (usage.inodesUsed !== undefined) view.inodesUsed = usage.inodesUsed;
  if (usage.inodes !== undefined) view.inodes = usage.inodes;
}

/** @internal */
export function volumeView(
  context: AssessContext,
  slot: IdentitySlot,
  volume: PodVolumeFacts,
  mount: VolumeMountFacts | undefined,
): VolumeView {
  const view: VolumeView = {
    name: volume.name,
    source: volume.source,
    ...(mount && { mountPath: mount.mountPath }),
    ...(volume.source === 'persistentVolumeClaim'
      ? { survival: 'unknown', sentence: 'The volume names no PVC.' }
      : sourceSurvival(volume)),
  };
  if (volume.claimName) addClaim(context, slot, volume.claimName, view);
  addUsage(context, slot, view);
  return view;
}
