import { evidence } from '../../assess/checks/check';
import { AssessContext } from '../../assess/context';
import { adviseRecreation } from '../../assess/source/adviseRecreation';
import { findSource } from '../../assess/source/findSource';
import { findSizeDrift } from '../../assess/volumes/sizeDrift';
import { sizeText } from '../../assess/volumes/wording';
import { AdviceCheck } from '../AdviceCheck';
import { patchFields } from '../patch';

/** How to give the PVC template the size of the expanded volumes. */
export function adviseAlignment(context: AssessContext): string {
  const { sentence } = adviseRecreation(
    context,
    findSource(context.set)
      ? 'Do not change only the size in the source: the sync would fail, and forcing it can delete the pods. If the source lacks anything in the live pod template, such as the annotation of a restart, all pods are replaced. Follow dist-packages/docs/helm-gitops.md#grow-a-disk.'
      : 'Recreate the StatefulSet with --cascade=orphan and the new size. No pod restarts.',
  );
  const { owner } = context.set;
  return owner
    ? `Aligning the template requires a new StatefulSet. ${sentence} After you change the size in ${owner.kind} ${owner.name}, check its conditions: an operator may reject a size that the PVCs already have, and then apply no further change.`
    : `Aligning the template is optional, and requires a new StatefulSet. ${sentence}`;
}

/** PVCs whose size differs from `volumeClaimTemplates`, in either direction. */
export const volumeSizeDrift: AdviceCheck = {
  reason: 'VolumeSizeDrift',
  check(subject) {
    const { context, set, name } = subject;
    const drifts = findSizeDrift(context);
    const drift = drifts.find(it => it.isSmaller) ?? drifts[0];
    if (!drift) return undefined;
    const { template, templateBytes, claims } = drift;
    const wanted = sizeText(templateBytes);
    const finding = {
      sentence: drifts.map(it => it.sentence).join(' '),
      evidence: [
        evidence(name, `spec.volumeClaimTemplates[${template}]`, wanted),
      ],
    };
    if (drift.isSmaller) {
      const fixed = context.inputs.storageClasses.find(
        it =>
          !it.allowVolumeExpansion &&
          claims.some(claim => claim.storageClassName === it.name),
      );
      return {
        ...finding,
        severity: 'medium',
        risk: 'The template applies only to new PVCs, so these replicas have less space than the manifest suggests.',
        remedy: fixed
          ? `StorageClass ${fixed.name} does not allow volume expansion. Enable allowVolumeExpansion if its driver supports that, or move the data to new PVCs.`
          : `Expand the PVCs to ${wanted}.`,
      };
    }
    const largest = Math.max(...claims.map(it => it.actualBytes ?? 0));
    const at = `/spec/volumeClaimTemplates/${set.claimTemplates.findIndex(it => it.name === template)}`;
    return {
      ...finding,
      severity: 'low',
      risk: `A new replica or a recreated PVC gets only ${wanted}, which may not hold the data.`,
      remedy: `The volumes have grown, and only later PVCs get the template's size. ${adviseAlignment(context)}`,
      patch: patchFields(
        subject,
        [
          { op: 'test', path: `${at}/metadata/name`, value: template },
          {
            op: 'replace',
            path: `${at}/spec/resources/requests/storage`,
            value: sizeText(largest),
          },
        ],
        true,
      ),
    };
  },
};
