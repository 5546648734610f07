import type {
  Affinity,
  PersistentVolumeClaim,
  PodSpec,
  SecurityContext,
  VolumeMount,
} from 'kubernetes-types/core/v1';
import {
  COPY_KEYS,
  COPY_POD,
  COPY_SECONDS,
  copyPodName,
  ObjectMetadata,
  SCRATCH_DIR,
  StatefulSetFacts,
  temporarySpec,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { temporaryPod, TemporaryPod } from '../../steps/objects/temporaryPod';
import { nextClaimOf, RestoreTarget } from './restoreSources';
import { stagingClaim } from './staging';

/** What the copy of one replica is built from. */
export interface CopyParts {
  snapshot: string;
  ordinal: number;
  targets: RestoreTarget[];
  container: { name: string; image: string };
}

/** The container's own mounts. A volume that it lacks, or that has a path with a variable, is mounted whole. */
function mountsOf(
  { templateMounts }: StatefulSetFacts,
  container: string,
  name: string,
): VolumeMount[] {
  const own = templateMounts.filter(
    it => it.volume === name && it.container === container,
  );
  return own.length === 0 || own.some(it => it.subPath?.includes('$('))
    ? [{ name, mountPath: `${COPY_POD.otherVolumes}/${name}` }]
    : own.map(({ mountPath, subPath }) => ({ name, mountPath, subPath }));
}

/** The app's user, so that its files are readable, without the app's access to the node. */
function unprivileged(like: SecurityContext = {}): SecurityContext {
  const { privileged, procMount, windowsOptions, capabilities, ...kept } = like;
  return {
    ...kept,
    allowPrivilegeEscalation: false,
    capabilities: capabilities && {
      drop: capabilities.drop,
      add: COPY_POD.capabilities.filter(it => capabilities.add?.includes(it)),
    },
  };
}

/** Some storage restores a snapshot only on its volume's node or in its zone. */
function nearReplica(
  { scheduling }: StatefulSetFacts,
  { slot }: RestoreTarget,
): Affinity {
  const values = slot.pod?.nodeName ? [slot.pod.nodeName] : undefined;
  return {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: scheduling?.nodeTerms && {
        nodeSelectorTerms: [...scheduling.nodeTerms],
      },
      preferredDuringSchedulingIgnoredDuringExecution: values && [
        {
          weight: 100,
          preference: {
            matchFields: [{ key: 'metadata.name', operator: 'In', values }],
          },
        },
      ],
    },
  };
}

/**
 * What a copy's pod and a test's pod share. The volumes are ephemeral, so Kubernetes creates their PVCs and deletes them with the pod.
 *
 * @param own - The metadata that marks its PVCs.
 */
export function snapshotPodSpec(
  context: AssessContext,
  { targets, container }: CopyParts,
  { labels, annotations }: Partial<ObjectMetadata>,
): PodSpec {
  const { set } = context;
  const volumes = targets.map(target => {
    const claim = stagingClaim(context, target, '') as PersistentVolumeClaim;
    const metadata = {
      labels: { ...claim.metadata?.labels, ...labels },
      annotations: { ...claim.metadata?.annotations, ...annotations },
    };
    return {
      name: target.volume,
      ephemeral: { volumeClaimTemplate: { metadata, spec: claim.spec! } },
    };
  });
  const devices = targets.filter(
    it => nextClaimOf(context, it).volumeMode === 'Block',
  );
  const mounts = targets.flatMap(it =>
    devices.includes(it) ? [] : mountsOf(set, container.name, it.volume),
  );
  return temporarySpec(set.podSettings, {
    ...(COPY_POD.dns as object),
    schedulerName: set.scheduling?.schedulerName,
    affinity: nearReplica(set, targets[0]),
    containers: [
      {
        ...container,
        securityContext: unprivileged(
          set.podSettings?.containers.find(it => it.name === container.name)
            ?.securityContext,
        ),
        volumeMounts: mounts,
        volumeDevices: devices.map(({ volume: name }) => ({
          name,
          devicePath: `${COPY_POD.otherVolumes}/${name}`,
        })),
      },
    ],
    volumes,
  });
}

/** A pod that only sleeps. */
export function copyPod(
  context: AssessContext,
  parts: CopyParts,
): TemporaryPod {
  const { set, inputs } = context;
  const { scratch, command } = COPY_POD;
  const labels = { [COPY_KEYS.of]: set.name };
  const annotations = {
    [COPY_KEYS.snapshot]: parts.snapshot,
    [COPY_KEYS.ordinal]: String(parts.ordinal),
  };
  const spec = snapshotPodSpec(context, parts, { labels, annotations });
  const [container] = spec.containers;
  const mounts = container.volumeMounts!;
  const hasScratch = mounts.every(it => it.mountPath !== scratch.mountPath);
  return temporaryPod(inputs, copyPodName(set.name), labels, {
    ...spec,
    // It ends what was started in the copy, even while no backend runs.
    activeDeadlineSeconds: COPY_SECONDS,
    containers: [
      {
        ...container,
        command: [...command],
        volumeMounts: [...mounts, ...(hasScratch ? [scratch] : [])],
      },
    ],
    volumes: [...spec.volumes!, { name: scratch.name, emptyDir: SCRATCH_DIR }],
  });
}
