import { sizeText } from '../../common';
import { adviseAlignment } from '../../operations/planners/volumes/adviseAlignment';
import { evidence } from '../../status/evidence';
import { findSizeDrift } from '../../status/volumes/sizeDrift';
import { AdviceCheck } from '../AdviceCheck';
import { patchFields } from '../patch';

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
        // Any other size would only move the difference, and cannot be undone.
        ...(!fixed && {
          requests: [
            {
              repair: 'expand-volumes',
              size: wanted,
              ...(set.claimTemplates.length > 1 && { template }),
            },
          ],
        }),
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
