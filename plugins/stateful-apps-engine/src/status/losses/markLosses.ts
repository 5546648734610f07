import { IdentityView, VolumeView } from '../../common';
import { AssessContext } from '../context';
import { hostPathName } from './dataPlaces';
import { alarmingLosses, mayBeCopied } from './findLosses';

const LOST = {
  state: 'needs-person',
  reason: 'VolumeLost',
  sentence: 'Runs without its earlier data.',
} as const;

const UNCONFIRMED = {
  state: 'unknown',
  reason: 'VolumeUnconfirmed',
  sentence: 'May lack its earlier data.',
} as const;

/** Shows on a replica and its volumes that they lack data, or may. Its pod is ready without the data too. */
export function markLosses(
  context: AssessContext,
  identity: IdentityView,
): IdentityView {
  const losses = alarmingLosses(context);
  if (losses.length === 0) return identity;
  const volumes = identity.volumes.map((volume): VolumeView => {
    const name = volume.claim?.name ?? hostPathName(volume.name, identity.name);
    const loss = losses.find(it => it.name === name);
    if (!loss) return volume;
    return { ...volume, earlierData: loss.question ? 'unconfirmed' : 'lost' };
  });
  const marks = volumes.flatMap(it => it.earlierData ?? []);
  if (marks.length === 0) return identity;
  const isLost = marks.includes('lost') && !mayBeCopied(context);
  return {
    ...identity,
    volumes,
    ...(identity.state === 'healthy' && (isLost ? LOST : UNCONFIRMED)),
  };
}
