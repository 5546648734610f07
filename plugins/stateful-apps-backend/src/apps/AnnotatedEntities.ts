import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  ANNOTATION_STATEFULSET,
  KUBERNETES_ID_ANNOTATION,
  KUBERNETES_LABEL_SELECTOR_ANNOTATION,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { selectAppsForEntity } from '@stateful-apps/engine/apps';
import { Clock } from '../lib/clock';
import { AppRecord } from '../status/AppStore';
import { candidateOf } from './entitySelection';

/** Cache lifetime: a new annotation shows up within about this time. */
const MAX_AGE_MS = 30_000;

/** Anyone can register entities that name an app, so responses need a limit. */
const MAX_ENTITIES_PER_APP = 20;

/** The result of one catalog query. */
interface CatalogResult {
  entities: Entity[];
  /** Entity references by app, filled on demand. */
  byApp: Map<string, string[]>;
}

/**
 * Finds the entities whose annotations name an app. All callers share one
 * cached catalog query. Such an annotation grants no permissions.
 */
export class AnnotatedEntities {
  #readAt = -Infinity;
  /** The last completed query, or the first one while it is pending. */
  #reading?: Promise<CatalogResult>;

  constructor(
    private readonly options: {
      catalog: CatalogService;
      auth: AuthService;
      clock: Clock;
      logger: LoggerService;
    },
  ) {}

  /** For each app, the references of the entities that name it. */
  async of(records: readonly AppRecord[]): Promise<string[][]> {
    const now = this.options.clock.elapsed();
    if (this.#readAt + MAX_AGE_MS <= now) {
      this.#readAt = now;
      const next = this.#read();
      this.#reading ??= next;
      // Only the first query is awaited. Later ones refresh in the background.
      next.then(
        () => {
          this.#reading = next;
        },
        error => {
          if (this.#reading === next) this.#reading = undefined;
          this.options.logger.warn(
            'Cannot read annotated entities from the catalog. Using the last known entities.',
            { error: String(error) },
          );
        },
      );
    }
    const reading = await this.#reading;
    if (!reading) return records.map(() => []);
    const { entities, byApp } = reading;
    const names = records.map(({ view }) => stringifyAppRef(view.ref));
    const unmatched = records.filter((_, index) => !byApp.has(names[index]));
    match(entities, unmatched, byApp);
    return names.map(name => byApp.get(name) ?? []);
  }

  async #read(): Promise<CatalogResult> {
    const credentials = await this.options.auth.getOwnServiceCredentials();
    const entities: Entity[] = [];
    const pages = this.options.catalog.streamEntities(
      {
        query: {
          $any: [
            isAnnotated(ANNOTATION_STATEFULSET),
            isAnnotated(KUBERNETES_ID_ANNOTATION),
            isAnnotated(KUBERNETES_LABEL_SELECTOR_ANNOTATION),
          ],
        },
        fields: ['kind', 'metadata'],
        totalItems: 'exclude',
      },
      { credentials },
    );
    for await (const page of pages) entities.push(...page);
    return { entities, byApp: new Map() };
  }
}

function isAnnotated(
  name: string,
): Record<`metadata.${string}`, { $exists: boolean }> {
  return { [`metadata.annotations.${name}`]: { $exists: true } };
}

/** Matches all apps together, so each entity's annotations are parsed once. */
function match(
  entities: readonly Entity[],
  records: readonly AppRecord[],
  byApp: CatalogResult['byApp'],
): void {
  if (records.length === 0) return;
  for (const { view } of records) byApp.set(stringifyAppRef(view.ref), []);
  const candidates = records.map(candidateOf);
  for (const entity of entities) {
    for (const ref of selectAppsForEntity(entity, candidates).refs) {
      const entityRefs = byApp.get(stringifyAppRef(ref));
      if (entityRefs && entityRefs.length < MAX_ENTITIES_PER_APP) {
        entityRefs.push(stringifyEntityRef(entity));
      }
    }
  }
}
