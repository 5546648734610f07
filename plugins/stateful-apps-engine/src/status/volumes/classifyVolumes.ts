import {
  ImageTraits,
  PodVolumeFacts,
  StatefulSetFacts,
  VolumeMountFacts,
  VolumeView,
} from '../../common';
import { isWithin } from './dataLocation';
import { sourceSurvival } from './survival';

/** What a volume is used for. */
export type VolumeUse = Pick<VolumeView, 'holdsData' | 'content' | 'isGuess'>;

/** The use of each volume that is not configuration. */
export interface VolumeUses {
  byVolume: Map<string, VolumeUse>;
  /** The data directory of a well-known image, if no volume covers it. */
  inContainer?: string;
  /** Whether only other containers than the app's mount the volumes that could hold its data. */
  isBypassed: boolean;
  /** Whether the annotation or the image states that the pod has no other data. */
  isComplete: boolean;
}

const DATA: VolumeUse = { holdsData: true };
const SCRATCH: VolumeUse = { content: 'scratch' };
const guess = (use: VolumeUse): VolumeUse => ({ ...use, isGuess: true });

const words = (list: string): RegExp =>
  new RegExp(`(?:^|[^a-z])(?:${list})s?(?:$|[^a-z])`, 'i');

const DATA_WORD = words(
  '(?:pg)?data(?:dir|log|base)?|storage|store|(?:ts)?db|state|wal|journal|(?:commit|txn|bin|op)log|index|repo(?:sitorie|sitory)?|media|raft|persistence|queue|spool|upload',
);
const SCRATCH_WORD = words(
  'te?mp|scratch|cache|log|conf|config|etc|cert|tls|secret|plugin|script|bin|run|pid|sock|socket|d?shm|meta',
);
const SYSTEM_PATH =
  /^(?:\/host|\/var)?\/(?:tmp|run|dev|etc|sys|proc|log|cache|lib\/modules|usr\/share\/(?:zoneinfo|ca-certificates))(?:\/|$)/;
const DATA_PATH =
  /^\/(?:var\/lib|bitnami|srv)\/[^/]+\/?$|\/(?:backup|dump)s?\/?$/;
/** These directories are named after the app, and not after their content. */
const APP_HOME = /^\/(?:home|opt)\/(?!data\b)[^/]+/;
/** Kafka and ZooKeeper call their data a log. */
const DATA_LOG = /^\/var\/lib\/[^/]+\/logs?\/?$|kafka-logs|kraft/;
const SIDE_WORD = words('backup|dump|audit|log|conf|config|cache|plugin');
const CONFIG_PATH = /^\/etc\/|\/(?:etc|conf|config|conf\.d)\/?$/;
const MESH_VOLUME = /^(?:istio|linkerd|kuma|consul-connect)-/;

function isScratchPath({ mountPath }: VolumeMountFacts): boolean {
  return (
    SYSTEM_PATH.test(mountPath) ||
    SCRATCH_WORD.test(mountPath.split('/').findLast(Boolean) ?? '')
  );
}

/** `unsure` if the name and the mount path disagree, or if the path is only a usual place for data. */
function looksLikeData(
  name: string,
  mounts: readonly VolumeMountFacts[],
): 'yes' | 'unsure' | 'no' {
  const paths = mounts.filter(it => !isScratchPath(it)).map(it => it.mountPath);
  const hasDataPath = paths.some(path =>
    DATA_WORD.test(path.replace(APP_HOME, '')),
  );
  if (mounts.some(it => DATA_LOG.test(it.mountPath))) return 'unsure';
  if (SCRATCH_WORD.test(name)) return hasDataPath ? 'unsure' : 'no';
  if (hasDataPath) return 'yes';
  if (DATA_WORD.test(name)) return paths.length > 0 ? 'yes' : 'unsure';
  return paths.some(path => DATA_PATH.test(path)) ? 'unsure' : 'no';
}

function isEphemeral(volume: PodVolumeFacts): boolean {
  return sourceSurvival(volume).survival === 'dies-with-pod';
}

/** The mount that holds a well-known image's data directory. */
function mountOf(
  { container }: ImageTraits,
  directory: string,
  mounts: readonly VolumeMountFacts[],
  lasting: readonly PodVolumeFacts[],
): VolumeMountFacts | undefined {
  const own = mounts
    .filter(it => it.container === container)
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  const below = own.filter(it => isWithin(it.mountPath, directory));
  const above = own.find(it => isWithin(directory, it.mountPath));
  // Some charts persist only the subdirectory `data`.
  const inner = below.find(
    it =>
      lasting.some(({ name }) => name === it.volume) &&
      isWithin(`${directory}/data`, it.mountPath),
  );
  return inner ?? above;
}

/**
 * Tells data from scratch space for an app that does not report its data
 * directory. A PVC counts as data if the app's container mounts it. For other
 * volumes, the annotation decides, then the image, then their names and mount paths.
 */
export function classifyVolumes(
  { app, workload, initVolumes = [] }: StatefulSetFacts,
  pod: {
    volumes: readonly PodVolumeFacts[];
    mounts: readonly VolumeMountFacts[];
  },
  ignoresImageVolumes = false,
): VolumeUses {
  const { image, dataVolumes, unmounted = [] } = workload ?? {};
  const container =
    (app.provider && app.endpoint?.container) ?? image?.container;
  const volumes = pod.volumes.filter(
    it => sourceSurvival(it).survival !== 'not-data',
  );
  const mountsOf = (name: string) =>
    pod.mounts.filter(it => it.volume === name);
  const writable = (name: string) => mountsOf(name).filter(it => !it.readOnly);
  const isOfOtherContainer = (name: string) =>
    container !== undefined &&
    (mountsOf(name).length > 0 || initVolumes.includes(name)) &&
    mountsOf(name).every(it => it.container !== container);
  const outlivingPod = volumes.filter(volume => {
    const { name, source } = volume;
    if (source === 'hostPath')
      return writable(name).some(
        it => !SYSTEM_PATH.test(it.mountPath) || DATA_WORD.test(name),
      );
    return (
      !isEphemeral(volume) &&
      (mountsOf(name).length > 0 || !unmounted.includes(name))
    );
  });
  const lasting = outlivingPod.filter(it => !isOfOtherContainer(it.name));
  const directories = (image?.dataDirectories ?? []).map(path => {
    const mount = mountOf(image!, path, pod.mounts, lasting);
    const isHidden =
      mount &&
      !ignoresImageVolumes &&
      image?.volumes?.some(
        it => isWithin(path, it) && !isWithin(mount.mountPath, it),
      );
    return { path, isHidden, mount: isHidden ? undefined : mount };
  });
  const documented = directories.at(0)?.mount;
  const hasNoData = image?.dataDirectories?.length === 0;
  const isPersisted = lasting.some(
    ({ name }) =>
      name === documented?.volume ||
      DATA_WORD.test(name) ||
      writable(name).some(
        it => DATA_WORD.test(it.mountPath) && !SIDE_WORD.test(it.mountPath),
      ) ||
      (!SIDE_WORD.test(name) &&
        (writable(name).length > 0 || mountsOf(name).length === 0)),
  );

  const useOf = (volume: PodVolumeFacts): VolumeUse => {
    const { name, source } = volume;
    const isLasting = lasting.includes(volume);
    const isAside = !isLasting && outlivingPod.includes(volume);
    if (source === 'persistentVolumeClaim' && !isAside)
      return isLasting ? DATA : {};
    if (isAside && (!dataVolumes || source === 'persistentVolumeClaim'))
      return { content: 'maybe-data' };
    if (dataVolumes) return dataVolumes.includes(name) ? DATA : SCRATCH;
    if (isLasting) return DATA;
    if (directories.some(it => it.mount?.volume === name)) {
      if (image?.isCertain) return DATA;
      // An unread configuration may point the app at the persistent volume.
      return guess(isPersisted ? { content: 'maybe-data' } : DATA);
    }
    const mounts = writable(name).filter(
      it =>
        !(hasNoData && it.container === image?.container) &&
        // A writable parent of the data directory only works around a read-only root.
        !(
          documented?.container === it.container &&
          isWithin(documented.mountPath, it.mountPath)
        ),
    );
    if (mounts.length === 0 || !isEphemeral(volume) || MESH_VOLUME.test(name))
      return guess(SCRATCH);
    if (isPersisted && mounts.every(it => CONFIG_PATH.test(it.mountPath)))
      return guess(SCRATCH);
    const looks = looksLikeData(name, mounts);
    if (isPersisted || documented || hasNoData)
      return guess(looks === 'no' ? SCRATCH : { content: 'maybe-data' });
    // A known database whose directory is unknown may keep its data below /tmp, as Kafka does.
    const isScratch =
      lasting.length > 0
        ? mounts.every(isScratchPath)
        : !image &&
          mounts.every(
            it =>
              SYSTEM_PATH.test(it.mountPath) && !DATA_WORD.test(it.mountPath),
          ) &&
          !DATA_WORD.test(name);
    if (looks === 'no' && isScratch) return guess(SCRATCH);
    return guess(looks === 'yes' ? DATA : { content: 'maybe-data' });
  };

  const byVolume = new Map(volumes.map(it => [it.name, useOf(it)]));
  const isOnVolume = [...byVolume.values()].some(it => it.holdsData);
  const uncovered = directories.find(
    it => !it.mount && (it.isHidden || image?.isCertain || !isOnVolume),
  );
  return {
    byVolume,
    inContainer: dataVolumes ? undefined : uncovered?.path,
    isBypassed:
      outlivingPod.some(it => it.source === 'persistentVolumeClaim') &&
      volumes.every(
        ({ name }) =>
          isOfOtherContainer(name) || byVolume.get(name)?.content === 'scratch',
      ),
    isComplete: dataVolumes !== undefined || hasNoData,
  };
}
