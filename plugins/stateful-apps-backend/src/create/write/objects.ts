import {
  KubernetesObject,
  ObjectRef,
} from '@stateful-apps/backstage-plugin-common';
import { NOT_PRUNED } from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayObjectRef,
  WRITABLE_RESOURCES,
} from '@stateful-apps/backstage-plugin-node';
import { keepClaimTemplates } from '@stateful-apps/engine/create';
import { KubeObject } from '../../gateway/kubeObject';

interface NamedObject {
  apiVersion: string;
  kind: string;
  metadata: { namespace?: string; name: string };
}

/** The reference to an object in API responses. */
export function objectRef({
  apiVersion,
  kind,
  metadata,
}: NamedObject): ObjectRef {
  const { namespace, name } = metadata;
  return { apiVersion, kind, ...(namespace && { namespace }), name };
}

/** The reference to an object in gateway requests. */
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
 * No object has this resourceVersion, because Kubernetes starts counting above
 * it. With it, the API server creates an object but refuses to update one.
 */
const UNUSED_RESOURCE_VERSION = '1';

/**
 * Protects a new object, because Argo CD can prune whatever has an Application's
 * name as its instance label. An existing object only keeps the protection that
 * it has: it may be in Git by now, or have its owner's sync options.
 */
export function withProtection<
  T extends { metadata: { annotations?: Record<string, string> } },
>(object: T, existing?: KubeObject): T {
  const protection = Object.entries(NOT_PRUNED).filter(
    ([key, value]) =>
      !existing || existing.metadata.annotations?.[key] === value,
  );
  if (protection.length === 0) return object;
  const annotations = {
    ...object.metadata.annotations,
    ...Object.fromEntries(protection),
  };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/**
 * The object to apply. An existing object is pinned by its UID, so the write
 * fails if another object has taken the name. For a new object, the write fails
 * if one was created in the meantime.
 *
 * @param resourceVersion - the only version that may be changed. Default: any.
 */
export function desiredObject(
  object: KubernetesObject,
  existing: KubeObject | undefined,
  resourceVersion?: string,
): object {
  if (!existing) return createOnly(withProtection(object));
  const { uid } = existing.metadata;
  const fitting = keepClaimTemplates(
    withProtection(object, existing),
    existing,
  );
  return {
    ...fitting,
    metadata: {
      ...fitting.metadata,
      uid,
      ...(resourceVersion !== undefined && { resourceVersion }),
    },
  };
}

/** Makes an apply fail if the object already exists. */
export function createOnly<T extends { metadata: object }>(object: T): T {
  return {
    ...object,
    metadata: { ...object.metadata, resourceVersion: UNUSED_RESOURCE_VERSION },
  };
}
