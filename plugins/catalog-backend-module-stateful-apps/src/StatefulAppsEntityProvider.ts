import {
  AuthService,
  BackstageCredentials,
  LoggerService,
  SchedulerServiceTaskRunner,
} from '@backstage/backend-plugin-api';
import {
  ANNOTATION_LOCATION,
  ANNOTATION_ORIGIN_LOCATION,
  ComponentEntityV1alpha1,
  Entity,
  parseEntityRef,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { ResponseError, stringifyError } from '@backstage/errors';
import {
  CatalogService,
  EntityProvider,
  EntityProviderConnection,
} from '@backstage/plugin-catalog-node';
import {
  ANNOTATION_STATEFULSET,
  DescribedEntity,
  KUBERNETES_CLUSTER_ANNOTATION,
  KUBERNETES_LABEL_SELECTOR_ANNOTATION,
  KUBERNETES_NAMESPACE_ANNOTATION,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { ORIGIN_PREFIX } from '@stateful-apps/backstage-plugin-common/internal';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';

/**
 * The components that StatefulSets describe. If several are linked to one
 * component, the oldest describes it, and those with the same owner are added
 * as its apps. A newer StatefulSet with another owner is ignored, because
 * ownership would grant permissions on the older app.
 */
function componentsOf(
  items: readonly DescribedEntity[],
): ComponentEntityV1alpha1[] {
  const sorted = items
    .map(item => ({ item, appId: stringifyAppRef(item.ref) }))
    .sort((a, b) => (ageKey(a) < ageKey(b) ? -1 : 1));
  const components = new Map<string, ComponentEntityV1alpha1>();
  for (const { item, appId } of sorted) {
    const known = components.get(item.entityRef);
    if (!known) components.set(item.entityRef, componentOf(item, appId));
    else if (known.spec.owner === item.description.owner) {
      known.metadata.annotations![ANNOTATION_STATEFULSET] += `,${appId}`;
    }
  }
  return [...components.values()];
}

/** Sorts the oldest first, and an unknown age last. */
function ageKey({ item, appId }: { item: DescribedEntity; appId: string }) {
  return `${item.createdAt ?? '~'} ${appId}`;
}

function componentOf(
  { ref, entityRef, description }: DescribedEntity,
  appId: string,
): ComponentEntityV1alpha1 {
  const { name, namespace } = parseEntityRef(entityRef);
  const { title, description: text, owner, system, tags } = description;
  const location = `${ORIGIN_PREFIX}${appId}`;
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name,
      namespace,
      ...(title && { title }),
      ...(text && { description: text }),
      ...(tags && { tags }),
      annotations: {
        [ANNOTATION_LOCATION]: location,
        [ANNOTATION_ORIGIN_LOCATION]: location,
        [ANNOTATION_STATEFULSET]: appId,
        [KUBERNETES_CLUSTER_ANNOTATION]: ref.cluster,
        [KUBERNETES_NAMESPACE_ANNOTATION]: ref.namespace,
        [KUBERNETES_LABEL_SELECTOR_ANNOTATION]: `app=${ref.name}`,
      },
    },
    spec: {
      type: 'service',
      lifecycle: description.lifecycle ?? 'experimental',
      owner,
      ...(system && { system }),
    },
  };
}

/**
 * Drops components that the catalog has from another source. The catalog lets a
 * provider replace an entity that has no location key, and the new owner would
 * gain permissions on its apps. If the list of StatefulSets is incomplete, a
 * component's origin may be missing from it, so no other StatefulSet replaces
 * the origin.
 */
async function withoutForeignEntities(
  components: ComponentEntityV1alpha1[],
  isComplete: boolean,
  catalog: CatalogService,
  credentials: BackstageCredentials,
): Promise<ComponentEntityV1alpha1[]> {
  if (components.length === 0) return [];
  const { items } = await catalog.getEntitiesByRefs(
    {
      entityRefs: components.map(it => stringifyEntityRef(it)),
      fields: ['kind', 'metadata'],
    },
    { credentials },
  );
  return components.filter((component, index) => {
    const known = items[index];
    if (!known) return true;
    const origin = originOf(known);
    return isComplete
      ? origin?.startsWith(ORIGIN_PREFIX)
      : origin === originOf(component);
  });
}

function originOf({ metadata }: Entity): string | undefined {
  return metadata.annotations?.[ANNOTATION_ORIGIN_LOCATION];
}

export const ENTITY_PROVIDER = 'stateful-apps';

/**
 * Provides the components that created StatefulSets describe. They are stored
 * nowhere else, so a component is removed with its last linked StatefulSet.
 */
export class StatefulAppsEntityProvider implements EntityProvider {
  /** The last logged failure, so that a lasting failure is logged once. */
  #lastFailure?: string;

  constructor(
    private readonly options: {
      apps: StatefulAppsService;
      auth: AuthService;
      catalog: CatalogService;
      logger: LoggerService;
      runner: SchedulerServiceTaskRunner;
    },
  ) {}

  getProviderName(): string {
    return ENTITY_PROVIDER;
  }

  async connect(connection: EntityProviderConnection): Promise<void> {
    await this.options.runner.run({
      id: 'stateful-apps-entities',
      fn: async signal => {
        try {
          await this.#refresh(connection, signal);
          this.#lastFailure = undefined;
        } catch (error) {
          this.#logProblems(error);
        }
      },
    });
  }

  async #refresh(
    connection: EntityProviderConnection,
    signal: AbortSignal,
  ): Promise<void> {
    const { auth, apps, catalog } = this.options;
    const credentials = await auth.getOwnServiceCredentials();
    const answer = await apps.listEntities({
      credentials,
      signal,
    });
    const components = await withoutForeignEntities(
      componentsOf(answer.items),
      answer.complete,
      catalog,
      credentials,
    );
    const entities = components.map(entity => ({
      entity,
      locationKey: ENTITY_PROVIDER,
    }));
    await connection.applyMutation(
      // Only a complete list proves that a missing component was removed.
      answer.complete
        ? { type: 'full', entities }
        : { type: 'delta', added: entities, removed: [] },
    );
  }

  #logProblems(error: unknown): void {
    const message =
      error instanceof ResponseError
        ? error.cause.message
        : stringifyError(error);
    if (message === this.#lastFailure) return;
    this.#lastFailure = message;
    this.options.logger.warn(
      `Cannot read the components of stateful apps. Existing catalog entities are kept until a retry succeeds. ${message}`,
    );
  }
}
