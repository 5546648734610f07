import {
  ClaimFacts,
  hasUnknownDriver,
  listFirst,
  PersistentVolumeFacts,
  PodVolumeFacts,
  SingleCopy,
  VolumeView,
} from '../../common';
import { AssessContext } from '../context';
import { hasData, isLive, unknownReason } from '../contextQueries';
import { isPinnedToHost, pinnedNodes } from '../nodeAffinity';

/** Sources that store data on the node. */
const ON_NODE = new Set(['local', 'hostPath']);

/** The failures that a volume survives, with a description. */
type SurvivalVerdict = Pick<
  VolumeView,
  'survival' | 'sentence' | 'isSurvivalAssumed' | 'singleCopy'
>;

const SINGLE_COPY: Record<SingleCopy, string> = {
  'lost-on-move':
    'Survives the pod only on the same node: a pod on another node gets an empty volume, and the driver deletes the old one.',
  'holds-pod': 'Survives the pod; lost with its node.',
  'unknown-node':
    'Survives the pod; lost with the node of its only replica, which is not known.',
};

/** Whether a PersistentVolume outlives its PVC. A deleted one does not, whatever its policy is. */
export function outlivesClaim(
  volume: PersistentVolumeFacts | undefined,
): boolean {
  return volume?.reclaimPolicy === 'Retain' && !volume.deletionTimestamp;
}

/**
 * Whether the PersistentVolume that a PVC names exists. The phase `Lost` does
 * not tell, because Kubernetes also sets it if the volume's `claimRef` changes.
 */
export function volumePresence(
  context: AssessContext,
  { volumeName = '' }: ClaimFacts,
): 'exists' | 'gone' | 'unknown' {
  if (context.persistentVolumes.has(volumeName)) return 'exists';
  return isLive(context, 'persistentvolumes') ? 'gone' : 'unknown';
}

/** Whether the volume of a Lost PVC may still exist, with its data. */
export function mayBeMisbound(
  context: AssessContext,
  claim: ClaimFacts,
): boolean {
  return claim.phase === 'Lost' && volumePresence(context, claim) !== 'gone';
}

/** The durability of a volume with a PVC. */
export function claimSurvival(
  context: AssessContext,
  claim: ClaimFacts,
): SurvivalVerdict {
  if (claim.phase === 'Lost') {
    return {
      survival: 'unknown',
      sentence:
        volumePresence(context, claim) === 'gone'
          ? 'The PersistentVolume no longer exists.'
          : 'The PVC is no longer bound to its PersistentVolume.',
    };
  }
  if (claim.phase !== 'Bound' || !claim.volumeName) {
    return {
      survival: 'unknown',
      sentence: 'Not bound: there is no volume yet.',
    };
  }
  const volume = context.persistentVolumes.get(claim.volumeName);
  if (claim.deletionTimestamp) {
    return {
      survival: 'dies-with-pod',
      sentence: outlivesClaim(volume)
        ? 'The PVC is Terminating: the next pod does not get this volume.'
        : 'The PVC is Terminating: lost with the pod.',
    };
  }
  if (!volume) {
    const why = hasData(context, 'persistentvolumes')
      ? `PersistentVolume ${claim.volumeName} was not found`
      : unknownReason(context, 'persistentvolumes');
    return {
      survival: 'unknown',
      sentence: `Survives the pod; unknown whether it survives the node: ${why}.`,
    };
  }
  return volumeSurvival(context, volume);
}

/** A missing node affinity proves nothing about a driver that is not known. */
function survivesNode(
  volume: PersistentVolumeFacts,
  places: string | undefined,
): SurvivalVerdict {
  const limit = places ? `; usable ${places} only` : '';
  return hasUnknownDriver(volume)
    ? {
        survival: 'survives-pod',
        sentence: `Survives the pod, and is assumed to survive the node${limit}. Check that ${volume.driver} keeps the data on more than one node.`,
        isSurvivalAssumed: true,
      }
    : {
        survival: 'survives-pod',
        sentence: `Survives the pod and the node${limit}.`,
      };
}

export function volumeSurvival(
  context: AssessContext,
  volume: PersistentVolumeFacts,
): SurvivalVerdict {
  const { singleCopy, pinnedToZones: zones = [] } = volume;
  const nodes = pinnedNodes(context, volume);
  if (singleCopy && !nodes) {
    const sentence = SINGLE_COPY[singleCopy];
    return { survival: 'dies-with-node', sentence, singleCopy };
  }
  const isLocal = ON_NODE.has(volume.source);
  if (!isLocal && !nodes && volume.nodeSelectorTerms) {
    const keys = new Set(volume.nodeSelectorTerms.flat().map(({ key }) => key));
    const why = hasData(context, 'nodes')
      ? `its node affinity (${listFirst([...keys])}) identifies no known node`
      : unknownReason(context, 'nodes');
    return {
      survival: 'unknown',
      sentence: `Survives the pod; unknown whether it survives the node: ${why}.`,
    };
  }
  if (isLocal || isPinnedToHost(volume)) {
    return {
      survival: 'dies-with-node',
      sentence: `Survives the pod; lost with ${nodes?.join(', ') || 'its node'}.`,
    };
  }
  if (nodes?.length) return survivesNode(volume, `on ${listFirst(nodes)}`);
  return survivesNode(
    volume,
    zones.length > 0 ? `in ${zones.join(', ')}` : undefined,
  );
}

const NOT_DATA = new Set([
  'configMap',
  'secret',
  'projected',
  'downwardAPI',
  'image',
]);

/** External storage that a pod references directly. */
const REMOTE = new Set([
  'nfs',
  'cephfs',
  'rbd',
  'glusterfs',
  'iscsi',
  'fc',
  'azureFile',
  'azureDisk',
  'awsElasticBlockStore',
  'gcePersistentDisk',
  'vsphereVolume',
  'cinder',
  'portworxVolume',
  'quobyte',
  'scaleIO',
  'storageos',
  'photonPersistentDisk',
  'flexVolume',
  'flocker',
]);

/** The durability of a volume without a PVC, by its source. */
export function sourceSurvival(volume: PodVolumeFacts): SurvivalVerdict {
  const { source } = volume;
  if (NOT_DATA.has(source)) {
    return { survival: 'not-data', sentence: 'Configuration, no data.' };
  }
  if (REMOTE.has(source)) {
    return {
      survival: 'survives-pod',
      sentence: 'External storage: survives the pod and the node.',
    };
  }
  switch (source) {
    case 'emptyDir':
      return {
        survival: 'dies-with-pod',
        sentence:
          volume.medium === 'Memory'
            ? 'In memory: survives a container restart, lost with the pod.'
            : 'Survives a container restart, lost with the pod.',
      };
    case 'csi':
    case 'ephemeral':
    case 'gitRepo':
      return {
        survival: 'dies-with-pod',
        sentence: 'Ephemeral: lost with the pod.',
      };
    case 'hostPath':
      return {
        survival: 'dies-with-node',
        sentence: `hostPath ${volume.path ?? ''}: survives the pod, lost with the node. A pod on another node does not get the data.`,
      };
    default:
      return {
        survival: 'unknown',
        sentence: `Unknown: cannot determine whether a ${source} volume keeps its data.`,
      };
  }
}
