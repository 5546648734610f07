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

/** An app as permission rules see it. @public */
export interface AppResource {
  ref: AppRef;
  /** Entity references of the owners of the entities that the StatefulSet is linked to. */
  owners: string[];
}

/** A rule as a filter: one of `values` must be the app's cluster, namespace or owner. @public */
export interface AppResourceQuery {
  field: 'cluster' | 'namespace' | 'owners';
  values: string[];
}

/** The permission resource for apps. A resource ref is `cluster/namespace/name`. @public */
export const statefulAppResourceRef = createPermissionResourceRef<
  AppResource,
  AppResourceQuery
>().with({
  pluginId: 'stateful-apps',
  resourceType: RESOURCE_TYPE_STATEFUL_APP,
});

/** Allows apps in these clusters. @public */
export const inCluster = createPermissionRule({
  name: 'IN_CLUSTER',
  description: 'Allow apps in these clusters',
  resourceRef: statefulAppResourceRef,
  paramsSchema: z.object({
    clusters: z
      .array(z.string())
      .describe('Cluster names, as configured in the Kubernetes plugin'),
  }),
  apply: ({ ref }, { clusters }) => clusters.includes(ref.cluster),
  toQuery: ({ clusters }) => ({ field: 'cluster' as const, values: clusters }),
});

/**
 * Allows apps in these namespaces of every cluster. Combine it with {@link
 * inCluster} to limit the clusters.
 *
 * @public
 */
export const inNamespace = createPermissionRule({
  name: 'IN_NAMESPACE',
  description: 'Allow apps in these namespaces',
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
 * Allows apps whose StatefulSet is linked, by label or annotation, to an entity
 * that one of `claims` owns. An annotation on the entity alone grants nothing.
 *
 * @public
 */
export const isEntityOwner = createPermissionRule({
  name: 'IS_ENTITY_OWNER',
  description:
    'Allow apps whose StatefulSet is linked to an entity owned by one of the claims',
  resourceRef: statefulAppResourceRef,
  paramsSchema: z.object({
    claims: z
      .array(z.string())
      .describe('Entity references of a user and their groups'),
  }),
  apply: ({ owners }, { claims }) => owners.some(it => claims.includes(it)),
  toQuery: ({ claims }) => ({ field: 'owners' as const, values: claims }),
});

/** All permission rules for apps. @public */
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

/** Creates a conditional policy decision for apps. @public */
export const createStatefulAppsConditionalDecision = createConditionalDecision;
