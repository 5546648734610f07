import {
  aboutText,
  amountText,
  Evidence,
  isWithinHour,
  NextStep,
  VolumeView,
  wholeSeconds,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { evidence } from '../evidence';
import { operatorStep } from '../nextStep';
import { explainResize } from './explainResize';
import { availableBytesOf, isOutdated, isOutOfInodes, usageOf } from './usage';

/** A PVC that is full or filling up. */
export interface FillFinding {
  sentence: string;
  next: NextStep;
  evidence: Evidence[];
}

/** How to get more space on a PVC, as far as its storage allows. Any file may be a database's log, so none is to be deleted. */
function moreSpaceStep(
  { inputs }: AssessContext,
  { claim, sharedDisk }: VolumeView,
): NextStep {
  if (sharedDisk) {
    return operatorStep(
      'Enlarge that disk, or free space on it outside the PVCs. Expanding the PVC does not help, because its size is not enforced. If the disk is monitored elsewhere, label the PVC excluded_from_alerts=true.',
    );
  }
  const storageClass = inputs.storageClasses.find(
    ({ name }) => name === claim?.storageClass,
  );
  return operatorStep(
    storageClass?.allowVolumeExpansion === false
      ? `StorageClass ${storageClass.name} does not allow volume expansion. Enable allowVolumeExpansion if its driver supports that, and expand the PVC. Otherwise restore a backup into larger PVCs.`
      : 'Expand the PVC.',
  );
}

/** Explains a volume whose `fill` is set; `undefined` for any other. */
export function explainFill(
  context: AssessContext,
  slot: IdentitySlot,
  volume: VolumeView,
): FillFinding | undefined {
  const { fill, claim, sharedDisk, fullInSeconds = 0 } = volume;
  const usage = fill && usageOf(context, slot, volume.name);
  if (!usage || !claim) return undefined;
  const subject = `${sharedDisk ? 'The shared disk of ' : ''}PVC ${claim.name}`;
  const isInodes = isOutOfInodes(usage);
  const figure = isInodes
    ? `${usage.inodesUsed} of ${usage.inodes} inodes are used`
    : `${amountText(availableBytesOf(usage))} of ${amountText(usage.capacityBytes)} is available`;
  let state = isWithinHour(fullInSeconds)
    ? 'will be full within an hour'
    : `will be full in ${aboutText(fullInSeconds)}`;
  if (fill === 'full') {
    state = isOutdated(context, usage)
      ? `was full when it was last measured, at ${wholeSeconds(usage.at)}`
      : 'is full';
  }
  const facts = context.claims.get(claim.name);
  const resize = facts && explainResize(context, facts);
  return {
    sentence: `${subject} ${state}: ${figure}.${resize ? ` ${resize.sentence}` : ''}`,
    next: resize?.next ?? moreSpaceStep(context, volume),
    evidence: [
      evidence(
        `PersistentVolumeClaim/${claim.name}`,
        `kubelet_volume_stats_${isInodes ? 'inodes_used' : 'available_bytes'}`,
        isInodes ? usage.inodesUsed : availableBytesOf(usage),
        usage.at,
      ),
    ],
  };
}
