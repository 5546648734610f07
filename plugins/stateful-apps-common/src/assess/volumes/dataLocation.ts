import { DataDirectory, PodVolumeFacts, VolumeMountFacts } from '../../model';
import { AssessContext } from '../context/AssessContext';
import { IdentitySlot } from '../context/IdentitySlot';
import { observeAgent } from '../observeAgent';
import { coveringMount, hiddenMount } from './coveringMount';
import { identityVolumes } from './identityVolumes';

/** Where one replica keeps its data. @internal */
export interface DataLocation {
  /** Absent if the data directory is not known. */
  data?: DataDirectory;
  /** The volume that holds the data, or may hold it unless `isCertain`. */
  volume?: PodVolumeFacts;
  mount?: VolumeMountFacts;
  /** A mount above the data directory that the image's `VOLUME` hides, or may hide. */
  hidden?: VolumeMountFacts;
  isCertain: boolean;
}

/** The agent's own answer in this pod, because the template may have changed since the pod started. */
function dataDirectoryOf(
  { set: { app }, inputs }: AssessContext,
  slot: IdentitySlot,
): DataDirectory | undefined {
  const agent = app.kind === 'consul' ? observeAgent(inputs, slot) : undefined;
  const config = agent?.podUid === slot.pod?.uid ? agent?.config : undefined;
  if (!config?.dataDir || !app.endpoint) return app.data;
  const { imageVolume, inMemory } = app.data ?? {};
  return {
    container: app.endpoint.container,
    path: config.dataDir,
    ...((config.devMode ?? inMemory) && { inMemory: true }),
    ...(imageVolume && { imageVolume }),
  };
}

/** @internal */
export function locateData(
  context: AssessContext,
  slot: IdentitySlot,
): DataLocation {
  const data = dataDirectoryOf(context, slot);
  const { volumes, mounts } = identityVolumes(context, slot);
  if (!data) {
    const volume =
      volumes.find(({ claimName }) => claimName) ??
      volumes.find(({ source }) => source === 'hostPath');
    return { volume, isCertain: false };
  }
  const mount = coveringMount(mounts, data);
  const hidden = hiddenMount(mounts, data);
  return {
    data,
    volume: volumes.find(({ name }) => name === mount?.volume),
    mount,
    hidden,
    isCertain: !mount || !hidden,
  };
}
