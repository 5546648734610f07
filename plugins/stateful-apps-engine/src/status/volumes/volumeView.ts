import {
  ClaimView,
  PodVolumeFacts,
  VolumeMountFacts,
  VolumeView,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { hasData, unknownReason } from '../contextQueries';
import { restartsAfterExit } from '../identityState';
import { claimView } from './claimViews';
import { differsFromTemplate } from './sizeDrift';
import { claimSurvival, sourceSurvival } from './survival';
import { usageView } from './usage';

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
    const template = context.set.claimTemplates.find(
      it => it.name === view.name,
    );
    if (template && differsFromTemplate(claim, template)) {
      view.claim.templateBytes = template.requestedBytes;
    }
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
  const user = slot.pod?.containers.find(it => it.name === mount?.container);
  if (volume.source === 'emptyDir' && user && !restartsAfterExit(user)) {
    view.sentence = `Lost with the pod. A crash ends the pod, because Kubernetes does not restart container ${user.name}.`;
  }
  if (volume.claimName) addClaim(context, slot, volume.claimName, view);
  return Object.assign(view, usageView(context, slot, view));
}
