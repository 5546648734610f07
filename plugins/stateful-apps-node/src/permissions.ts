import {
  createConditionExports,
  createPermissionResourceRef,
  createPermissionRule,
} from '@backstage/plugin-permission-node';
import {
  AppRef,
  RESOURCE_TYPE_STATEFUL_APP,
} from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod';

/** What permission rules look at. @public */
export interface AppResource {
  ref: AppRef;
  /** Entity references of the owners of the entities that the StatefulSet points back at. */
  owners: string[];
}

/** A rule as a filter: one of `values` is the app's cluster or namespace, or among its owners. @public */
export interface AppResourceQuery {
  field: 'cluster' | 'namespace' | 'owners';
  values: string[];
}

/** Apps as the permission framework knows them; a resource is named `cluster/namespace/name`. @public */
export const statefulAppResourceRef = createPermissionResourceRef<
  AppResource,
  AppResourceQuery
>().with({
  pluginId: 'stateful-apps',
  resourceType: RESOURCE_TYPE_STATEFUL_APP,
});

/** Allows the apps of some clusters. @public */
export const inCluster = createPermissionRule({
  name: 'IN_CLUSTER',
  description: 'Allow apps of these clusters',
  resourceRef: statefulAppResourceRef,
  paramsSchema: z.object({
    clusters: z
      .array(z.string())
      .describe('Names of clusters, as plugin-kubernetes has them'),
  }),
  apply: ({ ref }, { clusters }) => clusters.includes(ref.cluster),
  toQuery: ({ clusters }) => ({ field: 'cluster' as const, values: clusters }),
});

/** Allows the apps of some namespaces, in every cluster: join it with {@link inCluster} where that matters. @public */
export const inNamespace = createPermissionRule({
  name: 'IN_NAMESPACE',
  description: 'Allow apps of these namespaces',
  resourceRef: statefulAppResourceRef,
  paramsSchema: z.object({
    namespaces: z.array(z.string()).describe('Names of namespaces'),
  }),
  apply: ({ ref }, { namespaces }) => namespaces.includes(ref.namespace),
  toQuery: ({ namespaces }) => ({
    field: 'namespace' as const,
    values: namespaces,
  }),
});

/**
 * Allows the apps whose StatefulSet points back, by label or annotation, at an
 * entity that one of `claims` owns. An annotation on the entity alone gives no
 * right.
 *
 * @public
 */
export const isEntityOwner = createPermissionRule({
  name: 'IS_ENTITY_OWNER',
  description:
    'Allow apps whose StatefulSet points back at an entity that one of the claims owns',
  resourceRef: statefulAppResourceRef,
  paramsSchema: z.object({
    claims: z
      .array(z.string())
      .describe('Entity references of a user and the groups it belongs to'),
  }),
  apply: ({ owners }, { claims }) => owners.some(it => claims.includes(it)),
  toQuery: ({ claims }) => ({ field: 'owners' as const, values: claims }),
});

/** Every rule on apps, as the backend registers them. @public */
export const statefulAppsPermissionRules = {
  isEntityOwner,
  inCluster,
  inNamespace,
};

const { conditions, createConditionalDecision } = createConditionExports({
  resourceRef: statefulAppResourceRef,
  rules: statefulAppsPermissionRules,
});

/**
 * Conditions for permission policies.
 *
 * @example
 * ```ts
 * createStatefulAppsConditionalDecision(
 *   request.permission,
 *   statefulAppsConditions.isEntityOwner({ claims: user.info.ownershipEntityRefs }),
 * );
 * ```
 * @public
 */
export const statefulAppsConditions = conditions;

/** Makes a decision of conditions on an app. @public */
export const createStatefulAppsConditionalDecision = createConditionalDecision;
