import { ANNOTATION_DATA_VOLUMES, nameVolumes, VolumeView } from '../../common';
import { AssessContext } from '../context';
import { reportedDirectory } from './dataLocation';
import { volumeViews } from './volumeViews';

/**
 * How to state that some volumes hold no data, as a clause. The annotation makes
 * every volume that it omits scratch space, so it lists all others that may hold data.
 */
export function scratchHint(
  context: AssessContext,
  scratch: readonly VolumeView[],
): string {
  const { name, startOrdinal: ordinal } = context.set;
  const isReported =
    scratch.some(it => it.holdsData && !it.isGuess) &&
    context.slots.some(slot => reportedDirectory(context, slot));
  if (isReported)
    return `annotate the StatefulSet with ${ANNOTATION_DATA_VOLUMES}=none, but only if the app keeps no data at all`;
  // A replica without a pod has the volumes of the current template.
  const next = {
    ordinal,
    name: `${name}-${ordinal}`,
    role: 'replica' as const,
  };
  const others = [next, ...context.slots]
    .flatMap(slot => volumeViews(context, slot))
    .filter(it => it.holdsData || it.content === 'maybe-data')
    .filter(it => !scratch.some(named => named.name === it.name));
  const kept = others.filter(it => it.source !== 'container');
  const unlisted = others.filter(
    it => it.source === 'container' && it.holdsData,
  );
  const hint = `annotate the StatefulSet with ${ANNOTATION_DATA_VOLUMES}=${[...new Set(kept.map(it => it.name))].join() || 'none'}`;
  // `none` also declares the files in the container scratch space.
  const caveat =
    kept.length === 0 && others.length > 0
      ? ', but only if the app keeps no data at all'
      : '';
  return unlisted.length > 0
    ? `move the data of ${nameVolumes(unlisted)} to a PVC, and then ${hint}`
    : hint + caveat;
}
