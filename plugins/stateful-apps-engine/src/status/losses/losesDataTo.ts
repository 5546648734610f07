import { dataVolumesOf } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { NodeDrain } from '../placement/nodeDrain';
import { volumeViews } from '../volumes/volumeViews';

/** Whether a drain may destroy a replica's data, by evicting its pod or by removing its node's disks. */
export function losesDataTo(
  { isRemoval }: NodeDrain,
  context: AssessContext,
  slot: IdentitySlot,
): boolean {
  return dataVolumesOf({ volumes: volumeViews(context, slot) }).some(
    ({ survival, claim, singleCopy }) =>
      survival === 'dies-with-node'
        ? singleCopy !== 'unknown-node' &&
          // A hostPath outlives the pod, but the next pod may start on another node.
          (isRemoval || !claim || singleCopy === 'lost-on-move')
        : survival === 'dies-with-pod' || survival === 'dies-with-container',
  );
}
