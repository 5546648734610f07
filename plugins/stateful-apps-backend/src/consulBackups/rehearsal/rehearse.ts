import {
  AppRef,
  BackupManifest,
  Rehearsal,
  RestoreTestCode,
} from '@stateful-apps/backstage-plugin-common';
import {
  isPullStuck,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  RepairGateway,
  RepairTarget,
} from '@stateful-apps/backstage-plugin-node';
import { compareRestored, SnapshotDigest } from '@stateful-apps/engine/backups';
import {
  KnownApp,
  rehearsalPod,
  SCRATCH_DATA_PATH,
  TemporaryPod,
} from '@stateful-apps/engine/operations';
import { Clock, sleep } from '../../lib/clock';
import { containerState, PodObject } from '../../pods/podObject';
import { PodStartContext, PodStartWait } from '../../pods/PodStartWait';
import { digestSnapshot } from '../archive/contents';
import { inspectSnapshot } from '../archive/inspectSnapshot';
import { BackupRepository } from '../types';
import { podRef, scratchPodName } from './scratchPod';

const READ_MS = 180_000;
const SNAPSHOT_MS = 60_000;
const EXIT_MS = 10_000;
const POLL_MS = 500;

/**
 * Types that are compared by count. Catalog entries and sessions are not: the
 * scratch server deregisters the nodes that it cannot see in gossip.
 */
const COUNTED_TYPES = ['roles', 'authMethods', 'bindingRules'];

export interface ScratchContext {
  ref: AppRef;
  pod: TemporaryPod;
  /** Set if the pod tests another image than the app's. */
  trial?: {
    /** Gets Consul's last words, which then stay out of the error. */
    onOutput: (output: string) => Promise<void>;
  };
  /** The run or rehearsal that waits for the pod. */
  start?: PodStartContext;
  gateway: Pick<RepairGateway, 'getObject' | 'createObject' | 'save' | 'load'>;
  clock: Clock;
  signal: AbortSignal;
}

export interface RehearsalContext extends Omit<ScratchContext, 'pod'> {
  id: string;
  /** The name of the Consul container, if it is known. */
  container?: string;
  inputs?: KnownApp;
  /** Called once the scratch pod runs. */
  onStarted: () => Promise<void>;
  backup: BackupManifest;
  repository: Pick<BackupRepository, 'read'>;
}

interface StatefulSet {
  spec: {
    template: PodObject;
    replicas?: number;
    ordinals?: { start?: number };
  };
}

/** What a rehearsal has found. */
export type RehearsalResult = Pick<
  Rehearsal,
  'restoreMs' | 'counts' | 'error' | 'code'
>;

/** Ends a rehearsal with a known cause. */
export class RehearsalError extends Error {
  constructor(
    readonly code: RestoreTestCode,
    message: string,
  ) {
    super(message);
  }
}

/** The scratch pod has ended, so retrying is pointless. */
class PodEndedError extends RehearsalError {}

/** The error's cause, or `otherwise` if it names none. */
export const codeOf = (
  error: unknown,
  otherwise: RestoreTestCode,
): RestoreTestCode =>
  error instanceof RehearsalError ? error.code : otherwise;

/** Restores the backup into a new scratch pod and compares the result. The caller deletes the pod. */
export async function rehearse(
  context: RehearsalContext,
): Promise<RehearsalResult> {
  const { id, ref, repository, backup, signal } = context;
  const read = () => repository.read(backup, { signal });
  const expected = await digestSnapshot(read());
  const { app, ...template } = await readTemplate(context, context.inputs);
  const { containers } = template.like;
  const { name: container, image = '' } =
    containers.find(it => it.name === context.container) ?? containers[0];
  const pod = rehearsalPod(app, {
    ...template,
    id,
    name: scratchPodName(ref, id),
    container,
    image,
    datacenter: backup.consul.datacenter,
  });
  const scratch = { ...context, pod };
  const target = await startScratchPod(scratch).catch(error => {
    throw new RehearsalError('NotStarted', error.message);
  });
  await context.onStarted();
  return restoreInScratchPod(scratch, target, read, expected);
}

/** Restores a snapshot into a running scratch pod, and compares the result. */
export async function restoreInScratchPod(
  context: ScratchContext,
  target: RepairTarget,
  read: () => AsyncIterable<Uint8Array>,
  expected: SnapshotDigest,
): Promise<RehearsalResult> {
  const { gateway, clock, signal } = context;
  const save = () => gateway.save(target, 'snapshot', { signal });

  // Only a leader returns a snapshot, and the comparison needs its index.
  const empty = await retry(context, SNAPSHOT_MS, () =>
    inspectSnapshot(save()),
  );

  const startedAt = clock.elapsed();
  try {
    await gateway.load(target, 'snapshot', read(), { signal });
  } catch (error) {
    if (!(error instanceof GatewayError) || error.reason === 'too-large')
      throw error;
    // If Consul crashed, the pod's status shows the reason a moment later.
    await retry(context, EXIT_MS, () => Promise.reject(error)).catch(cause => {
      const reason = cause.message.trim().replace(/\.$/, '');
      // The file's checksums have matched, so a refusal shows no damage.
      throw new RehearsalError(
        codeOf(cause, 'NotOpened'),
        `Consul did not restore the snapshot. ${reason}.${
          context.trial ? '' : ' If this repeats, test the previous backup.'
        }`,
      );
    });
  }
  const restoreMs = clock.elapsed() - startedAt;

  const actual = await retry(context, SNAPSHOT_MS, () =>
    digestSnapshot(save()),
  );
  const problems = compare(expected, actual, empty.index);
  return {
    restoreMs,
    counts: actual.counts,
    ...(problems.length > 0 && {
      code: 'Damaged',
      error: `The restored data differs from the backup. ${problems.join(' ')}`,
    }),
  };
}

function compare(
  expected: SnapshotDigest,
  actual: SnapshotDigest,
  indexBefore: number,
): string[] {
  const { problems } = compareRestored(expected, actual, {
    restoredAtIndex: Math.max(expected.index, indexBefore),
  });
  for (const type of COUNTED_TYPES) {
    const saved = expected.counts[type] ?? 0;
    const restored = actual.counts[type] ?? 0;
    if (saved !== restored) {
      problems.push(`Records of type ${type}: ${restored} of ${saved}.`);
    }
  }
  return problems;
}

/** @returns the UID of the pod. */
async function awaitRunning(
  context: ScratchContext,
  container: string,
): Promise<string> {
  const { trial, start, clock, signal } = context;
  const wait = new PodStartWait(start ?? { clock });
  for (;;) {
    const pod = await retry(context, READ_MS, () => readPod(context));
    const { running, waiting } = containerState(pod, container);
    if (running) return pod.metadata.uid;
    if (trial && isPullStuck(waiting?.reason))
      throw new Error(
        `The image cannot be pulled: ${waiting?.message ?? waiting?.reason}`,
      );
    const why = await wait.whyOver(pod);
    if (why) throw new Error(`The scratch pod did not start: ${why}`);
    await sleep(clock, POLL_MS, signal);
    signal.throwIfAborted();
  }
}

/** Creates the pod, and waits until its container runs. */
export async function startScratchPod(
  context: ScratchContext,
): Promise<RepairTarget> {
  const { ref, pod: manifest, gateway, signal } = context;
  const { name: pod } = manifest.metadata;
  const [{ name: container }] = manifest.spec.containers;
  try {
    await gateway.createObject(podRef(ref, pod), manifest, { signal });
  } catch (error) {
    throw new Error(
      `The scratch pod cannot be created: ${(error as Error).message}`,
    );
  }

  const podUid = await awaitRunning(context, container);
  const { cluster, namespace } = ref;
  // Without `app`, the gateway uses the pod's CLI and sends none of the app's tokens.
  return {
    cluster,
    namespace,
    pod,
    podUid,
    container,
    dataPath: SCRATCH_DATA_PATH,
  };
}

/** Reads what a scratch pod is built from. The template exists even if the app has lost all its pods. */
export async function readTemplate(
  context: Pick<ScratchContext, 'ref' | 'gateway' | 'signal'>,
  inputs: KnownApp | undefined,
): Promise<{
  app: KnownApp;
  like: PodObject['spec'];
  imagePullSecrets?: object[];
}> {
  const { ref, gateway, signal } = context;
  const set = (await gateway.getObject(
    { ...podRef(ref, ref.name), resource: 'statefulsets' },
    { signal },
  )) as StatefulSet;
  const statefulSet = projectObject('statefulsets', set);
  if (!statefulSet)
    throw new Error(`The StatefulSet ${ref.name} does not exist.`);
  return {
    app: { ...inputs, statefulSet },
    like: set.spec.template.spec,
    imagePullSecrets: await readPullSecrets(context, set),
  };
}

/**
 * Kubernetes gives a pod without pull secrets those of its ServiceAccount. The
 * scratch pod must not use that ServiceAccount, so it copies them from a server.
 */
async function readPullSecrets(
  { ref, gateway, signal }: Pick<ScratchContext, 'ref' | 'gateway' | 'signal'>,
  { spec: { template, replicas = 1, ordinals } }: StatefulSet,
): Promise<object[] | undefined> {
  const { imagePullSecrets } = template.spec;
  if (imagePullSecrets?.length) return imagePullSecrets;
  for (let position = 0; position < replicas; position++) {
    const name = `${ref.name}-${(ordinals?.start ?? 0) + position}`;
    const pod = await gateway.getObject(podRef(ref, name), { signal });
    if (pod) return (pod as PodObject).spec.imagePullSecrets;
  }
  return undefined;
}

/** @throws PodEndedError with the cause, if the pod is gone or has ended. */
async function readPod(context: ScratchContext): Promise<PodObject> {
  const { ref, gateway, signal } = context;
  const { metadata, spec } = context.pod;
  const pod = (await gateway.getObject(podRef(ref, metadata.name), {
    signal,
  })) as PodObject | undefined;
  if (!pod) throw new PodEndedError('NoResult', 'The scratch pod was deleted.');
  const exit = containerState(pod, spec.containers[0].name).terminated;
  if (exit) {
    // The rest of the log is not shown: reading logs is a separate permission.
    const fatal = exit.message?.match(/^(panic:|==>) (?!Log data).*/gm)?.at(-1);
    if (fatal) await context.trial?.onOutput(fatal);
    throw new PodEndedError(
      exit.reason === 'OOMKilled' ? 'OutOfMemory' : 'NotOpened',
      `Consul exited with code ${exit.exitCode} (${(!context.trial && fatal) || exit.reason}).`,
    );
  }
  if (pod.status?.phase === 'Failed') {
    throw new PodEndedError(
      'NoResult',
      `The scratch pod failed: ${pod.status.message}`,
    );
  }
  return pod;
}

/** Retries until the time is up or the scratch pod has ended. */
async function retry<T>(
  context: ScratchContext,
  limitMs: number,
  attempt: () => Promise<T>,
): Promise<T> {
  const { clock, signal } = context;
  const deadline = clock.elapsed() + limitMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof PodEndedError) throw error;
      await readPod(context).catch(cause => {
        if (cause instanceof PodEndedError) throw cause;
      });
      if (clock.elapsed() >= deadline) throw error;
    }
    await sleep(clock, POLL_MS, signal);
  }
}
