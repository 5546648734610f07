import {
  containerDirectory,
  isClearedWithPod,
  memoize,
  StatefulSetFacts,
  VolumeMountFacts,
  VolumeView,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { classifyVolumes, VolumeUse } from './classifyVolumes';
import {
  DataLocation,
  identityVolumes,
  locateData,
  reportedDirectory,
} from './dataLocation';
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

function describeUse({ holdsData, content, isGuess }: VolumeUse): string {
  if (content === 'maybe-data') return 'May hold data. ';
  if (content) return isGuess ? 'Probably scratch space. ' : 'Scratch space. ';
  if (!holdsData) return 'No container mounts it. ';
  return isGuess ? 'Probably holds the data. ' : '';
}

const CONTAINER_FILES: VolumeView = {
  name: 'container file system',
  source: 'container',
  survival: 'dies-with-container',
  sentence:
    'No volume holds data: a container restart loses the files that the app wrote.',
  content: 'maybe-data',
};

/** Whether the app's data is located by `classifyVolumes`, because the plugin does not know all of it. */
export function isDataInferred({ app, workload }: StatefulSetFacts): boolean {
  if (app.kind === 'consul' || app.provider?.hasAllData) return false;
  return (
    app.provider !== undefined ||
    !app.data ||
    workload?.dataVolumes !== undefined
  );
}

/** The data directory that a provider or its member states. It adds to what is inferred. */
function statedLocation(
  context: AssessContext,
  slot: IdentitySlot,
): DataLocation | undefined {
  const { provider, data } = context.set.app;
  return (provider && data) || reportedDirectory(context, slot)
    ? locateData(context, slot)
    : undefined;
}

/** Whether keeping a replica's volumes is known to keep its data. A mount alone does not show that the app writes there. */
export function areVolumesTheData(
  context: AssessContext,
  slot: IdentitySlot,
): boolean {
  if (!isDataInferred(context.set)) return true;
  const { volume } = statedLocation(context, slot) ?? {};
  return volumeViews(context, slot).some(
    it => it.name === volume?.name && !isClearedWithPod(it),
  );
}

function inferredViews(
  context: AssessContext,
  slot: IdentitySlot,
): VolumeView[] {
  const { set } = context;
  // The completed app lacks a provider that does not apply, whose container is still the app's.
  const { statefulSet } = context.inputs;
  const pod = identityVolumes(context, slot);
  const { byVolume, inContainer, isBypassed, isComplete } = classifyVolumes(
    statefulSet,
    pod,
    context.nodes.get(slot.pod?.nodeName ?? '')?.ignoresImageVolumes,
  );
  const stated = statedLocation(context, slot);
  const views = pod.volumes.map(volume => {
    const isStated = stated?.mount?.volume === volume.name;
    const mount = isStated
      ? stated.mount
      : pod.mounts.find(it => it.volume === volume.name);
    const view = volumeView(context, slot, volume, mount);
    if (mount) Object.assign(view, survivalOfSubPath(view, mount));
    const use = isStated ? { holdsData: true } : byVolume.get(volume.name);
    return use
      ? { ...view, ...use, sentence: describeUse(use) + view.sentence }
      : view;
  });
  if (stated && !stated.mount) views.unshift(offVolume(stated));
  else if (inContainer) {
    views.unshift({
      ...containerDirectory(inContainer),
      sentence: `The data directory of ${set.workload?.image?.name} is probably on no volume: a container restart loses the data.`,
      isGuess: true,
    });
  }
  if (
    !views.some(it => it.holdsData) &&
    !isComplete &&
    set.app.kind === 'other'
  ) {
    if (isBypassed)
      views.push({
        ...CONTAINER_FILES,
        content: undefined,
        holdsData: true,
        isGuess: true,
      });
    else if (!views.some(it => it.content === 'maybe-data'))
      views.push({ ...CONTAINER_FILES });
    // A known database has its data somewhere, even if these volumes have none.
    else if (set.workload?.image ?? statefulSet.app.provider)
      views.push({
        ...CONTAINER_FILES,
        sentence:
          'May hold data. A container restart loses the files that the app wrote.',
      });
  }
  return views.sort((a, b) => Number(!a.holdsData) - Number(!b.holdsData));
}

const cachedViews = memoize((context: AssessContext) =>
  memoize((slot: IdentitySlot) => findViews(context, slot)),
);

/** A replica's volumes, with the data volume first. */
export function volumeViews(
  context: AssessContext,
  slot: IdentitySlot,
): VolumeView[] {
  return cachedViews(context)(slot);
}

function findViews(context: AssessContext, slot: IdentitySlot): VolumeView[] {
  if (isDataInferred(context.set)) return inferredViews(context, slot);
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
      view.sentence = `Consul's data ${location.isCertain ? 'is not' : 'may not be'} on this volume.`;
    }
    views.push(view);
  }
  return views;
}
