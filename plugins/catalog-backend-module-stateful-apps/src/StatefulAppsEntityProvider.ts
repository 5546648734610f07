import {
  AuthService,
  LoggerService,
  SchedulerServiceTaskRunner,
} from '@backstage/backend-plugin-api';
import {
  ANNOTATION_LOCATION,
  ANNOTATION_ORIGIN_LOCATION,
  ComponentEntityV1alpha1,
  parseEntityRef,
} from '@backstage/catalog-model';
import { ResponseError, stringifyError } from '@backstage/errors';
import {
  CatalogService,
  DeferredEntity,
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
import {
  deltaOf,
  readProvided,
  withoutForeignEntities,
} from './catalogChanges';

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

export const ENTITY_PROVIDER = 'stateful-apps';

function deferred(entity: ComponentEntityV1alpha1): DeferredEntity {
  return { entity, locationKey: ENTITY_PROVIDER };
}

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
      catalog,
      credentials,
    );
    // Only a complete list proves that every missing component was removed.
    if (answer.complete) {
      await connection.applyMutation({
        type: 'full',
        entities: components.map(deferred),
      });
      return;
    }
    const { added, removed } = deltaOf(
      await readProvided(catalog, credentials),
      components,
      answer.incompleteClusters,
    );
    await connection.applyMutation({
      type: 'delta',
      added: added.map(deferred),
      removed: removed.map(entityRef => ({
        entityRef,
        locationKey: ENTITY_PROVIDER,
      })),
    });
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
