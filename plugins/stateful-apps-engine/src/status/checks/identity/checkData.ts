import { VolumeView } from '../../../common';
import { AssessContext, IdentitySlot } from '../../context';
import { hostPathName } from '../../losses/dataPlaces';
import { alarmingLosses, mayBeCopied } from '../../losses/findLosses';
import { IdentityCheck } from '../IdentityCheck';

/** Marks each volume that lacks its earlier data, or may. */
export function markLostVolumes(
  context: AssessContext,
  slot: IdentitySlot,
  volumes: VolumeView[],
): VolumeView[] {
  const losses = alarmingLosses(context);
  if (losses.length === 0) return volumes;
  return volumes.map(volume => {
    const name = volume.claim?.name ?? hostPathName(volume.name, slot.name);
    const loss = losses.find(it => it.name === name);
    if (!loss) return volume;
    return { ...volume, earlierData: loss.question ? 'unconfirmed' : 'lost' };
  });
}

/** A replica is ready without its data too. */
export const checkData: IdentityCheck = ({ context, view }) => {
  const has = (state: VolumeView['earlierData']) =>
    view.volumes.some(it => it.earlierData === state);
  if (has('lost') && !mayBeCopied(context))
    return {
      state: 'needs-person',
      reason: 'VolumeLost',
      mode: 'VolumeLost',
      sentence: 'Runs without its earlier data.',
      evidence: [],
    };
  return has('lost') || has('unconfirmed')
    ? {
        state: 'unknown',
        reason: 'VolumeUnconfirmed',
        mode: 'VolumeUnconfirmed',
        sentence: 'May lack its earlier data.',
        evidence: [],
      }
    : undefined;
};
