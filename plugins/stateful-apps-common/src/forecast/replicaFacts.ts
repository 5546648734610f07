import { IdentityView, StatefulSetFacts } from '../model';
import { dataSurvival } from '../assess/dataSurvival';
import { Tristate } from './facts/Answer';

/** Pages that a web server has anew with each pod: of its image, or made by an init container. */
function areRecreated(
  { app, initVolumes }: StatefulSetFacts,
  view: IdentityView,
) {
  const holding = view.volumes.find(volume => volume.holdsData);
  return (
    app.kind === 'web' &&
    holding !== undefined &&
    (holding.source === 'container' ||
      initVolumes?.includes(holding.name) === true)
  );
}

/**
 * Whether the next pod of an identity has the data that this one has.
 *
 * @param loses - the pod alone, or its machine too.
 * @internal
 */
export function keepsData(
  set: StatefulSetFacts,
  view: IdentityView,
  loses: 'pod' | 'node',
): Tristate {
  if (areRecreated(set, view)) return 'yes';
  const survival = dataSurvival([view]);
  switch (survival) {
    case 'survives-pod':
    case 'not-data':
      return 'yes';
    case 'dies-with-node':
      return loses === 'pod' ? 'yes' : 'no';
    case 'dies-with-pod':
    case 'dies-with-container':
      return 'no';
    default: {
      // A claim that cannot be read outlives the pod all the same.
      const hasClaims = view.volumes.every(
        ({ source, claim }) =>
          source === 'persistentVolumeClaim' && claim?.phase !== 'Lost',
      );
      return hasClaims && loses === 'pod' ? 'yes' : 'unknown';
    }
  }
}
