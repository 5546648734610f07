import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  ANNOTATION_STATEFULSET,
  KUBERNETES_ID_ANNOTATION,
  KUBERNETES_LABEL_SELECTOR_ANNOTATION,
  selectAppsForEntity,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../lib/clock';
import { AppRecord } from '../state/AppStore';
import { candidateOf } from './entitySelection';

/** Who adds an annotation to an entity sees it told after about so long. */
const MAX_AGE_MS = 30_000;

/** Anybody may register entities that claim an app; an answer has to stay small. */
const MAX_CLAIMS = 20;

/** What one reading of the catalog has told. */
interface Reading {
  entities: Entity[];
  /** Entities that claim an app, by its name; filled as apps are asked for. */
  byApp: Map<string, string[]>;
}

/**
 * The entities whose annotations name an app. The catalog is read once for all
 * who ask, and what it said is kept for a moment. A claim gives nobody a right.
 */
export class AnnotatedEntities {
  readonly #catalog: CatalogService;
  readonly #auth: AuthService;
  readonly #clock: Clock;
  readonly #logger: LoggerService;
  #readAt = -Infinity;
  /** The last that has ended, or the first of all. */
  #reading?: Promise<Reading>;

  constructor(options: {
    catalog: CatalogService;
    auth: AuthService;
    clock: Clock;
    logger: LoggerService;
  }) {
    this.#catalog = options.catalog;
    this.#auth = options.auth;
    this.#clock = options.clock;
    this.#logger = options.logger;
  }

  /** References of the entities that claim each of the apps. */
  async of(records: readonly AppRecord[]): Promise<string[][]> {
    const now = this.#clock.elapsed();
    if (this.#readAt + MAX_AGE_MS <= now) {
      this.#readAt = now;
      const next = this.#read();
      this.#reading ??= next;
      // Only whoever comes first waits for the catalog.
      next.then(
        () => {
          this.#reading = next;
        },
        error => {
          if (this.#reading === next) this.#reading = undefined;
          this.#logger.warn(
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

  async #read(): Promise<Reading> {
    const credentials = await this.#auth.getOwnServiceCredentials();
    const entities: Entity[] = [];
    const pages = this.#catalog.streamEntities(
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

/** Each entity's annotations are read once for all the apps. */
function match(
  entities: readonly Entity[],
  records: readonly AppRecord[],
  byApp: Reading['byApp'],
): void {
  if (records.length === 0) return;
  for (const { view } of records) byApp.set(stringifyAppRef(view.ref), []);
  const candidates = records.map(candidateOf);
  for (const entity of entities) {
    for (const ref of selectAppsForEntity(entity, candidates).refs) {
      const claims = byApp.get(stringifyAppRef(ref));
      if (claims && claims.length < MAX_CLAIMS) {
        claims.push(stringifyEntityRef(entity));
      }
    }
  }
}
