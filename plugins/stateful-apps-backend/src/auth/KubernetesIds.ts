import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  AppRef,
  KUBERNETES_CLUSTER_ANNOTATION,
  KUBERNETES_ID_ANNOTATION,
  KUBERNETES_NAMESPACE_ANNOTATION,
} from '@stateful-apps/backstage-plugin-common';
import chunk from 'lodash/chunk';
import { Clock } from '../lib/clock';
import { appIdOf, CatalogEntry, entryOf } from './EntityOwners';

/** Cache lifetime. It is below the interval of `AppOwners.watch`, so each of its checks reads the catalog. */
const MAX_AGE_MS = 30_000;
const FORGET_MS = 5 * 60_000;
/** The IDs are sent in a URL. */
const BATCH = 50;

/** An entity whose annotations claim a `backstage.io/kubernetes-id`. */
export interface Claimant extends CatalogEntry {
  entityRef: string;
  id?: string;
  cluster?: string;
  namespace?: string;
}

function claimantOf(entity: Entity): Claimant {
  const read = (name: string) =>
    entity.metadata.annotations?.[name]?.trim() || undefined;
  return {
    ...entryOf(entity),
    entityRef: stringifyEntityRef(entity),
    id: read(KUBERNETES_ID_ANNOTATION),
    cluster: read(KUBERNETES_CLUSTER_ANNOTATION),
    namespace: read(KUBERNETES_NAMESPACE_ANNOTATION)?.toLowerCase(),
  };
}

/** Caches which entities claim each `backstage.io/kubernetes-id`. */
export class KubernetesIds {
  readonly #known = new Map<string, { claimants: Claimant[]; at: number }>();
  readonly #usedAt = new Map<string, number>();
  #loading: Promise<void> = Promise.resolve();

  constructor(
    private readonly options: {
      catalog: CatalogService;
      auth: AuthService;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  /** The entities that match an app. `undefined` if the ID was not loaded or the catalog did not respond. */
  claimants(id: string, app: AppRef): Claimant[] | undefined {
    return this.#known
      .get(id)
      ?.claimants.filter(
        ({ cluster = app.cluster, namespace = app.namespace }) =>
          cluster === app.cluster && namespace === app.namespace,
      );
  }

  async load(ids: readonly string[]): Promise<void> {
    if (ids.length === 0) return;
    this.#loading = this.#loading.then(() => this.#load([...new Set(ids)]));
    await this.#loading;
  }

  async #load(ids: string[]): Promise<void> {
    const { auth, catalog, clock, logger } = this.options;
    const now = clock.elapsed();
    for (const id of ids) this.#usedAt.set(id, now);
    const isOld = (id: string) =>
      (this.#known.get(id)?.at ?? -Infinity) + MAX_AGE_MS <= now;
    const due = new Set(ids.filter(isOld));
    if (due.size === 0) return;
    for (const [id, usedAt] of this.#usedAt) {
      if (usedAt + FORGET_MS <= now) {
        this.#usedAt.delete(id);
        this.#known.delete(id);
      } else if (due.size % BATCH > 0 && isOld(id)) {
        // Fills the last batch, or each viewer's app would get its own request.
        due.add(id);
      }
    }
    try {
      for (const batch of chunk([...due], BATCH)) {
        const { items } = await catalog.getEntities(
          {
            filter: {
              [`metadata.annotations.${KUBERNETES_ID_ANNOTATION}`]: batch,
            },
            fields: ['kind', 'metadata', 'relations'],
          },
          { credentials: await auth.getOwnServiceCredentials() },
        );
        // Anyone who may create an app can have it describe a component.
        const found = items
          .filter(it => appIdOf(it) === undefined)
          .map(claimantOf);
        for (const id of batch) {
          this.#known.set(id, {
            claimants: found.filter(it => it.id === id),
            at: now,
          });
        }
      }
    } catch (error) {
      logger.warn(
        `Cannot read entities from the catalog. Until it responds, the label ${KUBERNETES_ID_ANNOTATION} gives no ownership.`,
        { error: String(error) },
      );
      for (const id of ids.filter(isOld)) this.#known.delete(id);
    }
  }
}

/**
 * Treats entities that claim one ID and agree on the owners as one entity. Once
 * they are recorded, no other entity counts, and the owners change only if all
 * of them agree.
 */
export function asOneEntity(
  all: readonly Claimant[],
  recorded?: Required<Pick<CatalogEntry, 'owners' | 'claimants'>>,
): CatalogEntry | 'missing' {
  const known = all.filter(
    ({ entityRef, uid, location, owners }) =>
      recorded?.claimants.some(
        it =>
          it.entityRef === entityRef &&
          (it.uid === uid ||
            (it.location === location &&
              String(owners) === String(recorded.owners))),
      ) ?? true,
  );
  const agree = known.every(
    it => String(it.owners) === String(known[0].owners),
  );
  if (known.length === 0 || (!agree && !recorded)) return 'missing';
  const claimants = (recorded?.claimants ?? known).map(old => {
    const { entityRef, uid, location } =
      known.find(it => it.entityRef === old.entityRef) ?? old;
    return { entityRef, uid, location };
  });
  const owners =
    agree && known.length === claimants.length
      ? known[0].owners
      : recorded!.owners.filter(owner =>
          known.some(it => it.owners.includes(owner)),
        );
  return {
    owners,
    uid: 'several',
    location: 'several',
    entityRef: claimants[0].entityRef,
    claimants,
  };
}
