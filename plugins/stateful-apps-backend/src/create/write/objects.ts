import {
  keepClaimTemplates,
  KubernetesObject,
  ObjectRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  GatewayError,
  GatewayObjectRef,
  WRITABLE_RESOURCES,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';

const schema = z.looseObject({
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.string().optional(),
    uid: z.string(),
    labels: z.record(z.string(), z.string()).optional(),
    annotations: z.record(z.string(), z.string()).optional(),
  }),
});

/** An object as the API server has it, of which only what is looked at is known. */
export type KubeObject = z.infer<typeof schema>;

/** @throws GatewayError where this is no object. */
export function readKubeObject(raw: unknown): KubeObject {
  const result = schema.safeParse(raw);
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0];
  throw new GatewayError(
    'malformed',
    `The API server returned an invalid object: ${path.join('.')}: ${message}`,
  );
}

/** What every object says of itself. */
interface NamedObject {
  apiVersion: string;
  kind: string;
  metadata: { namespace?: string; name: string };
}

/** An object as answers name it. */
export function objectRef({
  apiVersion,
  kind,
  metadata,
}: NamedObject): ObjectRef {
  const { namespace, name } = metadata;
  return { apiVersion, kind, ...(namespace && { namespace }), name };
}

/** An object as the gateway names it. */
export function gatewayRef(
  cluster: string,
  { kind, namespace, name }: Pick<ObjectRef, 'kind' | 'namespace' | 'name'>,
): GatewayObjectRef {
  const definition = Object.values(WRITABLE_RESOURCES).find(
    it => it.kind === kind,
  );
  if (!definition) throw new Error(`Objects of kind ${kind} cannot be written`);
  return { cluster, resource: definition.name, namespace, name };
}

/**
 * No object has this version: Kubernetes starts to count above it. With it an
 * API server makes an object, and refuses to change one.
 */
const OF_NONE = '1';

/**
 * An object as it is applied. Where one stands it is meant by its uid, so that
 * another one that has taken its name since is refused. Where none does, one
 * that somebody else has made since is refused as well.
 *
 * @param resourceVersion - the only version that may be changed; left out: any.
 */
export function desiredObject(
  object: KubernetesObject,
  standing: KubeObject | undefined,
  resourceVersion?: string,
): object {
  if (!standing) return createOnly(object);
  const { uid } = standing.metadata;
  const fitting = keepClaimTemplates(object, standing);
  return {
    ...fitting,
    metadata: {
      ...fitting.metadata,
      uid,
      ...(resourceVersion !== undefined && { resourceVersion }),
    },
  };
}

/** An object that is made, and never changes one that stands. */
export function createOnly<T extends { metadata: object }>(object: T): T {
  return {
    ...object,
    metadata: { ...object.metadata, resourceVersion: OF_NONE },
  };
}
