import {
  KubernetesObject,
  ObjectChange,
} from '@stateful-apps/backstage-plugin-common';
import { nameObject } from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { diffObject } from '@stateful-apps/engine/create';
import { markedSource } from '@stateful-apps/engine/status';
import { KubeObject, readKubeObject } from '../../gateway/kubeObject';
import { OutdatedProblem } from './errors';
import {
  desiredObject,
  gatewayRef,
  objectRef,
  withProtection,
} from './objects';
import { requireManaged } from './preconditions';

interface WriteObjectOptions {
  gateway: CreateGateway;
  cluster: string;
  /** The name of the app that owns the object. */
  app: string;
  object: KubernetesObject;
  /** The only version that may be changed. Default: any. */
  resourceVersion?: string;
  dryRun: boolean;
  /** See `CreateGateway.applyObject`. */
  takesEdits?: boolean;
}

/**
 * Creates or updates one object. It never adopts
 * another app's object: ownership is checked just before the write.
 *
 * @throws WriteProblem or GatewayError.
 */
export async function writeObject(
  options: WriteObjectOptions,
): Promise<ObjectChange> {
  const before = await read(options);
  try {
    return await apply(options, before);
  } catch (error) {
    if (!isConflict(error)) throw error;
    if (before) throw changedSince(options, error);
    // The object was just created, perhaps by the same request in another
    // replica.
    const created = await read(options);
    if (!created) throw error;
    return apply(options, created);
  }
}

async function read({
  gateway,
  cluster,
  app,
  object,
}: WriteObjectOptions): Promise<KubeObject | undefined> {
  const ref = objectRef(object);
  const raw = await gateway.getObject(gatewayRef(cluster, ref));
  if (raw === undefined) return undefined;
  const existing = readKubeObject(raw);
  requireManaged(ref, existing, app);
  return existing;
}

async function apply(
  {
    gateway,
    cluster,
    object,
    resourceVersion,
    dryRun,
    takesEdits,
  }: WriteObjectOptions,
  before: KubeObject | undefined,
): Promise<ObjectChange> {
  const ref = objectRef(object);
  const after = await gateway.applyObject(
    gatewayRef(cluster, ref),
    desiredObject(object, before, resourceVersion),
    {
      dryRun,
      takesEdits,
      ...(before && markedSource(before.metadata) && { handsOver: true }),
    },
  );
  if (!before) {
    // Show the requested object without the API server's defaults, which make
    // up half of a StatefulSet.
    return {
      object: ref,
      change: 'created',
      diff: diffObject(undefined, withProtection(object)),
    };
  }
  const diff = diffObject(before, after);
  return { object: ref, change: diff.length ? 'changed' : 'unchanged', diff };
}

function isConflict(error: unknown): error is GatewayError {
  return error instanceof GatewayError && error.reason === 'conflict';
}

/**
 * Explains a resourceVersion conflict: the API server does not know why the
 * version matters.
 */
function changedSince(
  { object, resourceVersion }: WriteObjectOptions,
  error: GatewayError,
): Error {
  if (resourceVersion === undefined || !/been modified/.test(error.message)) {
    return error;
  }
  const ref = objectRef(object);
  return new OutdatedProblem(
    ref,
    `${nameObject(ref)} has changed since the preflight. One of its pods may have gone down.`,
    'The object was not modified.',
  );
}
