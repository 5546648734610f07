import type {
  ResourceRequirements,
  VolumeMount,
} from 'kubernetes-types/core/v1';
import {
  parseQuantity,
  StatefulSetFacts,
  TEST_ENGINES,
  TEST_FILES,
  TEST_KEYS,
  TEST_SECONDS,
  TestEngine,
  testPodName,
} from '../common';
import { mayLackSleep } from '../operations/planners/snapshots/copyParts';
import {
  CopyParts,
  snapshotPodSpec,
} from '../operations/planners/snapshots/copyPod';
import {
  temporaryPod,
  TemporaryPod,
} from '../operations/steps/objects/temporaryPod';
import { AssessContext } from '../status/context';

const MIB = 2 ** 20;

export type EngineId = keyof typeof TEST_ENGINES;

/** What the config says about a test's pod. @internal */
export interface TestPodSettings {
  priorityClassName?: string;
  /** `statefulApps.snapshots.copyImage`. */
  copyImage?: string;
}

/** The app's data directory, if it is on one of these mounts. */
function dataDirectory(
  { app, workload }: StatefulSetFacts,
  mounts: readonly VolumeMount[],
): string | undefined {
  const { dataDirectories: [usual] = [], isCertain } = workload?.image ?? {};
  const path = app.data?.path ?? (isCertain && usual);
  return path &&
    !/\$|\.\./.test(path) &&
    mounts.some(it => `${path}/`.startsWith(it.mountPath.replace(/\/*$/, '/')))
    ? path
    : undefined;
}

/** The engine that knows the app's files. */
export function engineOf({ set, inputs }: AssessContext): EngineId {
  // Patroni publishes no image, so only its annotation on the pods identifies it.
  const isPatroni =
    inputs.pods.some(it => it.patroni) || inputs.replicationClock;
  const names = [
    set.workload?.image?.name,
    set.app.provider?.id,
    isPatroni && 'patroni',
  ];
  const knows = (id: EngineId) =>
    names.some(name => name && TEST_ENGINES[id].apps.test(name));
  return (Object.keys(TEST_ENGINES) as EngineId[]).find(knows) ?? 'files';
}

/** Reserves what the engine needs. The limits are the app's, which its namespace's policies accept. */
function resourcesOf(
  { memoryMiB, isInMemory }: TestEngine,
  { requests, limits }: ResourceRequirements = {},
): ResourceRequirements {
  const inMiB = (text?: string) => Math.ceil((parseQuantity(text) ?? 0) / MIB);
  const loaded = isInMemory ? inMiB(requests?.memory ?? limits?.memory) : 0;
  const memory = Math.max(memoryMiB, loaded);
  const limit = Math.max(inMiB(limits?.memory), 2 * memoryMiB);
  const cpu = (parseQuantity(limits?.cpu) ?? 1) < 0.1 ? limits!.cpu : '100m';
  return {
    requests: { cpu, memory: `${memory}Mi` },
    limits: {
      ...(limits?.cpu && { cpu: limits.cpu }),
      ...((limits?.memory || !isInMemory) && { memory: `${limit}Mi` }),
    },
  };
}

/** The pod that reads one replica's snapshots, and its engine. */
export function testPod(
  context: AssessContext,
  parts: CopyParts,
  { id, priorityClassName, copyImage }: TestPodSettings & { id: string },
): { manifest: TemporaryPod; engine: EngineId } {
  const { set, inputs } = context;
  const labels = {
    [TEST_KEYS.of]: set.name,
    'velero.io/exclude-from-backup': 'true',
  };
  const spec = snapshotPodSpec(context, parts, { labels });
  const [container] = spec.containers;
  const mounts = container.volumeMounts!;
  const directory = dataDirectory(set, mounts);
  // Without a shell, nothing can search for etcd's file.
  const known = engineOf(context);
  const engine = known === 'etcd' && !directory ? 'files' : known;
  const data = [
    ...new Set([directory ?? [], mounts.map(it => it.mountPath)].flat()),
  ];
  const hasOtherImage = engine === 'files' && mayLackSleep(set) && copyImage;
  const pod = temporaryPod(inputs, testPodName(set.name, id), labels, {
    ...spec,
    ...({ resources: undefined } as object),
    // The app's priority could preempt other pods.
    priorityClassName,
    restartPolicy: 'Never',
    activeDeadlineSeconds: TEST_SECONDS,
    containers: [
      {
        ...container,
        ...(hasOtherImage && { image: copyImage }),
        command: TEST_ENGINES[engine].command({ ...TEST_FILES, data }),
        resources: resourcesOf(TEST_ENGINES[engine], container.resources),
      },
    ],
  });
  const { name, uid } = parts.targets[0].source.snapshot!;
  const metadata = {
    ...pod.metadata,
    annotations: {
      ...pod.metadata.annotations,
      [TEST_KEYS.paths]: data.join('\n'),
      'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true',
    },
    // `kubectl drain` refuses a pod without a controller, and a StatefulSet would release this one.
    ownerReferences: [
      {
        apiVersion: 'snapshot.storage.k8s.io/v1',
        kind: 'VolumeSnapshot',
        name,
        uid,
        controller: true,
      },
    ],
  };
  return { manifest: { ...pod, metadata }, engine };
}
