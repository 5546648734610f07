import { AssessContext } from '../../assess/context/AssessContext';
import { IdentitySlot } from '../../assess/context/IdentitySlot';
import { locateData } from '../../assess/volumes/dataLocation';
import { PodVolumeFacts } from '../../model';

/**
 * The volume that the data directory of an identity lies on.
 *
 * @returns `undefined` where it is part of the container.
 * @internal
 */
export function dataVolumeOf(
  context: AssessContext,
  slot: IdentitySlot,
): PodVolumeFacts | undefined {
  return locateData(context, slot).volume;
}
