import {
  AuthService,
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { describedComponent } from '../auth/owners';
import { CreateSettings } from '../create/settings';
import { withDeadline } from '../lib/async';
import { Clock } from '../lib/clock';
import { principalKey } from '../lib/http';
import { AppRecord } from '../status/AppStore';
import { AnnotatedEntities } from './AnnotatedEntities';

/** Cache lifetime of the entities that a reader can see. */
const MAX_AGE_MS = 30_000;

/** A slow catalog must not delay the app's own response for longer. */
const LIMIT_MS = 2_000;

/** Whether a reader can see an entity, by entity reference. */
type Visibility = Map<string, Promise<boolean>>;

/**
 * Finds the entities of apps that a reader can see in the catalog: those that
 * name an app, and those that its StatefulSet links to. Only linked entities
 * grant permissions; see `AppOwners`.
 */
export class AppEntities {
  readonly #claims: AnnotatedEntities;
  readonly #readers = new Map<string, { since: number; sight: Visibility }>();

  constructor(
    private readonly options: {
      catalog: CatalogService;
      auth: AuthService;
      clock: Clock;
      logger: LoggerService;
      settings: CreateSettings;
      /** Without a permission policy, all readers see the same entities. */
      isPolicyAsked: boolean;
    },
  ) {
    this.#claims = new AnnotatedEntities(options);
  }

  /**
   * Entity references for each app. Those that name the app come first, because
   * they show its board.
   *
   * @param visible - an entity that the reader is known to see.
   */
  async of(
    records: readonly AppRecord[],
    credentials: BackstageCredentials,
    visible?: string,
  ): Promise<string[][]> {
    try {
      return await withDeadline(
        this.options.clock,
        LIMIT_MS,
        this.#known(records, credentials, visible),
      );
    } catch (error) {
      this.options.logger.warn(
        'Cannot look up the entities of apps in the catalog. Showing the entities that the StatefulSets link to.',
        { error: String(error) },
      );
      return records.map(({ view }) => view.entityRefs);
    }
  }

  /**
   * The entities that the catalog has but hides from the reader. Entities that
   * do not exist are not hidden. If the catalog does not respond, none are.
   */
  async hidden(
    entityRefs: readonly string[],
    credentials: BackstageCredentials,
  ): Promise<Set<string>> {
    const { isPolicyAsked, auth, clock, logger } = this.options;
    if (!isPolicyAsked || entityRefs.length === 0) return new Set();
    const find = async () => {
      const seen = await this.#seen(new Set(entityRefs), credentials);
      const unseen = new Set(entityRefs.filter(ref => !seen.has(ref)));
      if (unseen.size === 0) return unseen;
      return this.#seen(unseen, await auth.getOwnServiceCredentials());
    };
    try {
      return await withDeadline(clock, LIMIT_MS, find());
    } catch (error) {
      logger.debug('Cannot check which entities a reader may see.', {
        error: String(error),
      });
      return new Set();
    }
  }

  async #known(
    records: readonly AppRecord[],
    credentials: BackstageCredentials,
    visible: string | undefined,
  ): Promise<string[][]> {
    const claims = await this.#claims.of(records);
    const named = records.map(({ view }, index) => [
      // Any entity can name an app, so those that the app also links to come
      // first.
      ...new Set([
        ...claims[index].filter(ref => view.entityRefs.includes(ref)),
        ...claims[index],
        ...view.entityRefs,
      ]),
    ]);
    const others = new Set(named.flat().filter(ref => ref !== visible));
    const seen = await this.#seen(others, credentials);
    if (visible) seen.add(visible);
    return records.map((record, index) => {
      // A described component counts before the catalog has ingested it.
      const described = describedComponent(
        record,
        this.options.settings,
      )?.entityRef;
      return named[index].filter(ref => seen.has(ref) || ref === described);
    });
  }

  /** The entities that exist in the catalog and are visible to the reader. */
  async #seen(
    refs: ReadonlySet<string>,
    credentials: BackstageCredentials,
  ): Promise<Set<string>> {
    const sight = this.#visibilityOf(credentials);
    const unknown = [...refs].filter(ref => !sight.has(ref));
    if (unknown.length > 0) {
      const answer = this.options.catalog.getEntitiesByRefs(
        { entityRefs: unknown, fields: ['kind'] },
        { credentials },
      );
      for (const [index, ref] of unknown.entries()) {
        sight.set(
          ref,
          answer.then(({ items }) => items[index] !== undefined),
        );
      }
      answer.catch(() => unknown.forEach(ref => sight.delete(ref)));
    }
    const seen = await Promise.all([...refs].map(ref => sight.get(ref)));
    return new Set([...refs].filter((_, index) => seen[index]));
  }

  #visibilityOf(credentials: BackstageCredentials): Visibility {
    const now = this.options.clock.elapsed();
    for (const [key, { since }] of this.#readers) {
      if (since + MAX_AGE_MS <= now) this.#readers.delete(key);
    }
    const key = this.options.isPolicyAsked ? principalKey(credentials) : '';
    let reader = this.#readers.get(key);
    if (!reader) {
      reader = { since: now, sight: new Map() };
      this.#readers.set(key, reader);
    }
    return reader.sight;
  }
}
