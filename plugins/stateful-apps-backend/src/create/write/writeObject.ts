import {
  diffObject,
  KubernetesObject,
  nameObject,
  ObjectChange,
} from '@stateful-apps/backstage-plugin-common';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { WriteProblem } from './errors';
import {
  desiredObject,
  gatewayRef,
  KubeObject,
  objectRef,
  readKubeObject,
} from './objects';
import { requireManaged } from './preconditions';

interface WriteObjectOptions {
  gateway: CreateGateway;
  cluster: string;
  /** Name of the app that the object is of. */
  app: string;
  object: KubernetesObject;
  /** The only version that may be changed; left out: any. */
  resourceVersion?: string;
  dryRun: boolean;
}

/**
 * Brings one object to what is asked for. Never forces, never takes over: the
 * object is looked at right before.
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
    // Somebody was faster, perhaps the same request to another replica.
    const made = await read(options);
    if (!made) throw error;
    return apply(options, made);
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
  const standing = readKubeObject(raw);
  requireManaged(ref, standing, app);
  return standing;
}

async function apply(
  { gateway, cluster, object, resourceVersion, dryRun }: WriteObjectOptions,
  before: KubeObject | undefined,
): Promise<ObjectChange> {
  const ref = objectRef(object);
  const after = await gateway.applyObject(
    gatewayRef(cluster, ref),
    desiredObject(object, before, resourceVersion),
    { dryRun },
  );
  if (!before) {
    // What was asked for, not the defaults that the API server adds: of a
    // StatefulSet these are half of all lines.
    return {
      object: ref,
      change: 'created',
      diff: diffObject(undefined, object),
    };
  }
  const diff = diffObject(before, after);
  return { object: ref, change: diff.length ? 'changed' : 'unchanged', diff };
}

function isConflict(error: unknown): error is GatewayError {
  return error instanceof GatewayError && error.reason === 'conflict';
}

/** A version that is not the judged one is a conflict as well, of which the API server knows no reason. */
function changedSince(
  { object, resourceVersion }: WriteObjectOptions,
  error: GatewayError,
): Error {
  if (resourceVersion === undefined || !/been modified/.test(error.message)) {
    return error;
  }
  const ref = objectRef(object);
  return new WriteProblem(
    ref,
    `${nameObject(
      ref,
    )} has changed since the preflight. One of its pods may have gone down.`,
    'The object was not modified.',
  );
}
