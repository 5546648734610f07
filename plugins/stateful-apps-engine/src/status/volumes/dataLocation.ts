import {
  ClaimedData,
  DataDirectory,
  PodVolumeFacts,
  StatefulSetFacts,
  VolumeMountFacts,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { recallMemory } from '../observed/memberMemory';
import { observeAgent } from '../observed/observeAgent';

function withSlash(path: string): string {
  return path.endsWith('/') ? path : `${path}/`;
}

/** Whether a path is the directory or below it. */
export function isWithin(path: string, directory: string): boolean {
  return withSlash(path).startsWith(withSlash(directory));
}

/** The deepest mount at or above the data directory. */
function deepestMount(
  mounts: readonly VolumeMountFacts[],
  data: DataDirectory,
): VolumeMountFacts | undefined {
  // Consul's data is its `raft` subdirectory, which may have a mount of its own.
  const path = `${withSlash(data.path)}raft`;
  return mounts
    .filter(
      it => it.container === data.container && isWithin(path, it.mountPath),
    )
    .sort(
      (a, b) => withSlash(b.mountPath).length - withSlash(a.mountPath).length,
    )
    .at(0);
}

/** The mount above the data directory that the image's `VOLUME` hides, or may hide. */
export function hiddenMount(
  mounts: readonly VolumeMountFacts[],
  data: DataDirectory,
): VolumeMountFacts | undefined {
  const { imageVolume } = data;
  if (!imageVolume || !isWithin(data.path, imageVolume.path)) return undefined;
  const mount = deepestMount(mounts, data);
  return mount && !isWithin(mount.mountPath, imageVolume.path)
    ? mount
    : undefined;
}

/** The mount that holds the data, unless the data is certain to be in memory or in the container. */
export function coveringMount(
  mounts: readonly VolumeMountFacts[],
  data: DataDirectory,
): VolumeMountFacts | undefined {
  if (data.inMemory) return undefined;
  if (data.imageVolume?.isCertain && hiddenMount(mounts, data))
    return undefined;
  return deepestMount(mounts, data);
}

/**
 * The PVC, and the path on it, of a container's directory.
 *
 * @returns `undefined` if the directory is not on a PVC.
 */
export function claimedDirectory(
  pod: {
    volumes: readonly PodVolumeFacts[];
    mounts: readonly VolumeMountFacts[];
  },
  directory: DataDirectory,
): Omit<ClaimedData, 'claimUid'> | undefined {
  const mount = coveringMount(pod.mounts, directory);
  const volume = pod.volumes.find(({ name }) => name === mount?.volume);
  if (!mount || !volume?.claimName || mount.subPathPer === 'pod')
    return undefined;
  const { subPath = '', mountPath } = mount;
  const inside = directory.path.slice(mountPath.length);
  const path = `${subPath}/${inside}`.split('/').filter(Boolean).join('/');
  return { claim: volume.claimName, path };
}

/** Whether the pod template mounts a PVC at the data directory, or anywhere if that is unknown. */
export function hasDataOnClaim(set: StatefulSetFacts): boolean {
  const { app, claimTemplates, templateMounts, templateVolumes } = set;
  const claimed = [
    ...claimTemplates,
    ...templateVolumes.filter(it => it.claimName),
  ];
  if (!app.data) return claimed.length > 0;
  const mount = coveringMount(templateMounts, app.data);
  return claimed.some(({ name }) => name === mount?.volume);
}

/** The ServiceAccount token, which Kubernetes mounts automatically. */
const TOKEN_VOLUME = /^kube-api-access-/;

/**
 * The volumes and mounts of a replica's pod, or those that its next pod will
 * have.
 */
export function identityVolumes(
  context: AssessContext,
  slot: IdentitySlot,
): { volumes: PodVolumeFacts[]; mounts: readonly VolumeMountFacts[] } {
  const { set } = context;
  if (slot.pod) {
    return {
      volumes: slot.pod.volumes.filter(
        volume =>
          volume.source !== 'projected' || !TOKEN_VOLUME.test(volume.name),
      ),
      mounts: slot.pod.mounts,
    };
  }
  const fromTemplates = new Set(set.claimTemplates.map(item => item.name));
  const volumes = set.claimTemplates.map(template => ({
    name: template.name,
    source: 'persistentVolumeClaim',
    claimName: `${template.name}-${slot.name}`,
  }));
  const others = set.templateVolumes.filter(
    volume => !fromTemplates.has(volume.name),
  );
  return { volumes: [...volumes, ...others], mounts: set.templateMounts };
}

/** Where one replica keeps its data. */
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

/** The directory that a member reports. It outranks every statement, except that the app has no data to keep. */
export function reportedDirectory(
  { set, inputs }: AssessContext,
  slot: IdentitySlot,
): DataDirectory | undefined {
  // The completed app lacks the endpoint of a provider that does not apply.
  const { provider, endpoint } = inputs.statefulSet.app;
  if (!provider || !endpoint || set.workload?.dataVolumes?.length === 0)
    return undefined;
  const { dataDirectory: path } = recallMemory(inputs, slot);
  return path ? { container: endpoint.container, path } : undefined;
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

export function locateData(
  context: AssessContext,
  slot: IdentitySlot,
): DataLocation {
  const data =
    reportedDirectory(context, slot) ?? dataDirectoryOf(context, slot);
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
