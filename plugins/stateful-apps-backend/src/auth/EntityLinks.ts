import { createHash } from 'node:crypto';
import { LoggerService } from '@backstage/backend-plugin-api';
import {
  ANNOTATION_EXPECTED_OWNER,
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { CatalogEntry, EntityOwners } from './EntityOwners';

const TABLE = 'entity_links';
const FORGET_MS = 60 * 60_000;

/** A StatefulSet's reference to one entity. */
export interface Link {
  ref: AppRef;
  setUid: string;
  entityRef: string;
  /** The owners that the StatefulSet itself names. */
  expected?: string[];
}

/** Stored as JSON in `entity_links.state`. */
type LinkState =
  /** The entity has not appeared yet, and the grace period is running. */
  | { type: 'waiting'; since: number }
  | { type: 'expected'; owners: string[] }
  /** `uid` is absent while the entity is missing. `location` is absent if it never appeared. */
  | { type: 'bound'; owners: string[]; uid?: string; location?: string };

function nextState(
  stored: LinkState | undefined,
  entity: CatalogEntry | 'missing',
  { now, graceMs }: { now: number; graceMs: number },
): LinkState {
  // Removing expected-owner hands the app to the entity, as a new link does.
  const state: LinkState =
    !stored || stored.type === 'expected'
      ? { type: 'waiting', since: now }
      : stored;
  if (entity === 'missing') {
    if (state.type === 'bound') return { ...state, uid: undefined };
    return now - state.since < graceMs ? state : { type: 'bound', owners: [] };
  }
  const { owners, uid, location } = entity;
  // Equal owners are not enough: anyone can register them and edit them later.
  const isTrusted =
    state.type === 'waiting' ||
    state.uid === uid ||
    (state.location === location && isSame(state.owners, owners));
  return isTrusted ? { type: 'bound', owners, uid, location } : state;
}

/**
 * Remembers which entity each StatefulSet was linked to, so that registering
 * an entity under a linked name does not give ownership. All replicas share it.
 */
export class EntityLinks {
  readonly #known = new Map<
    string,
    { state: LinkState; input: unknown; usedAt: number; isReported?: boolean }
  >();
  #syncing: Promise<void> = Promise.resolve();

  constructor(
    private readonly options: {
      knex: Knex;
      entities: EntityOwners;
      clock: Clock;
      logger: LoggerService;
      graceMs: number;
    },
  ) {}

  /** The owners that the link may give, as of the last `sync`. */
  allowed(link: Link): string[] {
    return ownersIn(this.#known.get(cacheKey(link))?.state);
  }

  /** The same for the last StatefulSet of a deleted app. `undefined` if none was recorded. */
  async allowedForLeftovers(
    link: Pick<Link, 'ref' | 'entityRef'>,
  ): Promise<{ owners: string[]; isExpected: boolean } | undefined> {
    const row = await this.options
      .knex(TABLE)
      .where({ link: digest(link) })
      .orderBy('created_at', 'desc')
      .first();
    if (!row) return undefined;
    const state: LinkState = JSON.parse(row.state);
    const next =
      state.type === 'bound' ? this.#next(link, state) ?? state : state;
    return { owners: ownersIn(next), isExpected: state.type === 'expected' };
  }

  /** Records what the catalog last returned for these links. */
  async sync(links: readonly Link[]): Promise<void> {
    this.#syncing = this.#syncing.then(async () => {
      try {
        for (const link of links) await this.#sync(link);
      } catch (error) {
        this.options.logger.warn(
          'Cannot record the owners of apps in the database. New owners get no access until it responds.',
          { error: String(error) },
        );
      }
    });
    await this.#syncing;
  }

  /** Frees the memory of links that are no longer in use. Their rows stay. */
  evict(): void {
    const now = this.options.clock.elapsed();
    for (const [key, { usedAt }] of this.#known) {
      if (usedAt + FORGET_MS <= now) this.#known.delete(key);
    }
  }

  async #sync(link: Link): Promise<void> {
    const { entities, clock, logger } = this.options;
    const input = link.expected ?? entities.get(link.entityRef);
    const known = this.#known.get(cacheKey(link));
    if (known) {
      known.usedAt = clock.elapsed();
      const next = this.#next(link, known.state);
      if (!next) return;
      if (isSame(input, known.input) && isSame(next, known.state)) return;
    }
    const state = await this.#store(link);
    if (!state) return;
    const entity = link.expected ? undefined : entities.get(link.entityRef);
    const isRefused =
      typeof entity === 'object' &&
      entity.owners.some(owner => !ownersIn(state).includes(owner));
    if (isRefused && !known?.isReported) {
      const app = stringifyAppRef(link.ref);
      logger.warn(
        `${link.entityRef} was registered after ${app} linked to it, so its new owners do not own the app. To grant ownership, set the annotation ${ANNOTATION_EXPECTED_OWNER} on the StatefulSet to the owner.`,
      );
    }
    this.#known.set(cacheKey(link), {
      state,
      input,
      usedAt: clock.elapsed(),
      isReported: isRefused,
    });
  }

  /** Compare-and-swap: if another replica writes first, decide again from its state. */
  async #store(link: Link): Promise<LinkState | undefined> {
    const { knex, clock } = this.options;
    const key = { link: digest(link), set_uid: link.setUid };
    for (;;) {
      const row = await knex(TABLE).where(key).first();
      const stored = row && JSON.parse(row.state);
      const next = this.#next(link, stored);
      if (!next || isSame(next, stored)) return stored;
      const state = JSON.stringify(next);
      if (row) {
        await knex(TABLE)
          .where({ ...key, state: row.state })
          .update({ state });
      } else {
        await knex(TABLE)
          .insert({ ...key, state, created_at: clock.now() })
          .onConflict(['link', 'set_uid'])
          .ignore();
      }
    }
  }

  /** `undefined` if the catalog did not respond: an error does not mean that the entity is missing. */
  #next(
    { entityRef, expected }: Pick<Link, 'entityRef' | 'expected'>,
    state: LinkState | undefined,
  ): LinkState | undefined {
    if (expected) return { type: 'expected', owners: expected };
    const { entities, clock, graceMs } = this.options;
    const entity = entities.get(entityRef);
    return entity && nextState(state, entity, { now: clock.now(), graceMs });
  }
}

function ownersIn(state: LinkState | undefined): string[] {
  return !state || state.type === 'waiting' ? [] : state.owners;
}

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

function cacheKey({ ref, setUid, entityRef }: Link): string {
  return JSON.stringify([stringifyAppRef(ref), setUid, entityRef]);
}

/** An entity reference is outside text of any length, so it cannot be a key itself. */
function digest({ ref, entityRef }: Pick<Link, 'ref' | 'entityRef'>): string {
  return createHash('sha256')
    .update(JSON.stringify([stringifyAppRef(ref), entityRef.toLowerCase()]))
    .digest('hex');
}
