import {
  KubernetesObject,
  ObjectRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  isOurs,
  nameObject,
  SecretObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { KubeObject } from '../../gateway/kubeObject';
import { loadKubernetesModels } from '../../lib/lazyLibraries';
import { WriteProblem } from './errors';

/**
 * Checked again before each write, because an object can appear after the
 * preflight.
 */
export function requireManaged(
  object: ObjectRef,
  existing: KubeObject,
  app: string,
): void {
  if (isOurs(existing, app)) return;
  throw new WriteProblem(
    object,
    `${nameObject(object)} does not belong to the app ${app}, so it was left unchanged.`,
    'Rename or delete it if it is unused, or choose another name for the app. Then try again.',
  );
}

/**
 * Validates an object that the API server cannot dry-run against the Kubernetes
 * schema.
 *
 * @throws WriteProblem that lists every invalid field.
 */
export function requireValid(
  object: KubernetesObject | SecretObject,
  ref: ObjectRef,
): void {
  const Model: new (data: any) => { validate(): void } =
    loadKubernetesModels()[object.kind];
  try {
    new Model(object).validate();
  } catch (error) {
    throw new WriteProblem(
      ref,
      `${nameObject(ref)} does not match the Kubernetes schema: ${(error as Error).message}.`,
      'Correct the request.',
    );
  }
}

/**
 * Checked only between writes, because the outcome of an aborted write is
 * unknown.
 */
export function requireNotAborted(
  object: ObjectRef,
  signal: AbortSignal | undefined,
): void {
  if (!signal?.aborted) return;
  throw new WriteProblem(
    object,
    'The request was cancelled before it reached this object.',
    'The object itself has no problem.',
  );
}
