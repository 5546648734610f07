import { VolumeMountFacts, VolumeView } from '../../model';
import { AssessContext, IdentitySlot } from '../context';
import { containerDirectory } from './containerDirectory';
import { DataLocation, identityVolumes, locateData } from './dataLocation';
import { volumeView } from './volumeView';

type Survival = Pick<VolumeView, 'survival' | 'sentence'>;

function survivalOffVolume({
  data,
  hidden,
  isCertain,
}: DataLocation): Survival {
  if (!data) {
    return {
      survival: 'unknown',
      sentence: 'Unknown: no server has reported its data directory.',
    };
  }
  if (!isCertain) {
    return {
      survival: 'unknown',
      sentence: `Unknown: the image may declare ${data.imageVolume?.path} as a VOLUME, which hides the volume at ${hidden?.mountPath}. Mount the volume at ${data.imageVolume?.path}.`,
    };
  }
  const cause = data.inMemory
    ? 'Dev mode keeps the data in memory'
    : `The image declares ${data.imageVolume?.path} as a VOLUME, which hides the volume at ${hidden?.mountPath}`;
  return {
    survival: 'dies-with-container',
    sentence: `${cause}: a container restart loses the data.`,
  };
}

/** The data, if no volume is known to hold it. */
function offVolume(location: DataLocation): VolumeView {
  const path = location.data?.inMemory ? undefined : location.data?.path;
  if (path && !location.hidden) return containerDirectory(path);
  return {
    name: path ?? (location.data ? 'in memory' : 'data directory'),
    ...(path && { mountPath: path }),
    source: 'container',
    ...survivalOffVolume(location),
    holdsData: true,
  };
}

/** A volume that outlives the pod is of no use if the next pod gets another directory on it. */
function survivalOfSubPath(
  { survival }: VolumeView,
  { subPath, subPathPer }: VolumeMountFacts,
): Survival | undefined {
  if (!subPathPer || survival === 'not-data' || survival === 'dies-with-pod') {
    return undefined;
  }
  return subPathPer === 'pod'
    ? {
        survival: 'dies-with-pod',
        sentence: `Lost with the pod: subPathExpr ${subPath} gives each new pod an empty directory.`,
      }
    : {
        survival: 'dies-with-node',
        sentence: `Survives the pod on the same node only: subPathExpr ${subPath} gives each node another directory.`,
      };
}

/** A replica's volumes, with the data volume first. @internal */
export function volumeViews(
  context: AssessContext,
  slot: IdentitySlot,
): VolumeView[] {
  const { volumes, mounts } = identityVolumes(context, slot);
  const location = locateData(context, slot);
  const covering = location.isCertain ? location.mount : undefined;
  const { kind, provider } = context.set.app;
  const storesData = location.data || kind === 'consul' || provider;
  const views = storesData && !covering ? [offVolume(location)] : [];
  for (const volume of volumes) {
    const holdsData = covering?.volume === volume.name;
    const mount = holdsData
      ? covering
      : mounts.find(item => item.volume === volume.name);
    const view = volumeView(context, slot, volume, mount);
    if (mount) Object.assign(view, survivalOfSubPath(view, mount));
    if (holdsData) {
      view.holdsData = true;
      views.unshift(view);
      continue;
    }
    const isBypassed =
      location.hidden?.volume === volume.name ||
      (location.data?.inMemory && mount?.container === location.data.container);
    if (isBypassed && view.survival !== 'not-data') {
      view.survival = location.isCertain ? 'not-data' : 'unknown';
      view.sentence = `Consul's data ${
        location.isCertain ? 'is not' : 'may not be'
      } on this volume.`;
    }
    views.push(view);
  }
  return views;
}
