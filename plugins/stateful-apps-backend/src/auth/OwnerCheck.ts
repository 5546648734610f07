import {
  AuthService,
  LoggerService,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import {
  Entity,
  isGroupEntity,
  RELATION_HAS_MEMBER,
  RELATION_OWNED_BY,
  RELATION_PARENT_OF,
} from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { MissingOwners } from '@stateful-apps/backstage-plugin-common';
import { parseAccessRules } from '@stateful-apps/backstage-plugin-common/internal';
import chunk from 'lodash/chunk';
import { withDeadline } from '../lib/async';
import { Clock } from '../lib/clock';

const BATCH = 500;
/** A hanging catalog must not hold up an alert or a page. */
const CATALOG_MS = 5_000;

/** An app's owners, each with the setting that names it. */
export type NamedOwners = MissingOwners['owners'];

/** Where an app's notifications go. */
export interface Recipients {
  entityRefs: string[];
  /** `unknown` if the catalog does not respond. */
  reach: MissingOwners['alertsGoTo'] | 'unknown';
}

/** Whether a reference stands for at least one user, and if not, why. */
type Reach = 'users' | 'empty' | 'missing';

/**
 * Finds owners that reach no user. Backstage accepts a notification for such an
 * owner, and does not report that it delivered nothing.
 */
export class OwnerCheck {
  readonly #admins: string[];
  /** The catalog's last response for each reference. */
  readonly #known = new Map<string, Reach>();

  constructor(
    private readonly options: {
      config: RootConfigService;
      catalog: CatalogService;
      auth: AuthService;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    const access = options.config.getOptional('statefulApps.access');
    this.#admins = parseAccessRules(access)?.adminGroups ?? [];
  }

  /** One result per app. Rejects if the catalog does not respond. */
  async ofAll(apps: NamedOwners[]): Promise<Array<MissingOwners | undefined>> {
    await this.#load(apps.flat().map(it => it.owner));
    return apps.map(all => {
      const owners = all.flatMap(it => {
        const reach = this.#known.get(it.owner);
        if (reach === 'users') return [];
        return reach === 'empty' ? { ...it, hasNoMembers: true as const } : it;
      });
      if (owners.length === 0) return undefined;
      return {
        owners,
        alertsGoTo: owners.length < all.length ? 'owners' : this.#fallback(),
      };
    });
  }

  /** A catalog error is no missing owner. */
  async of(owners: NamedOwners): Promise<MissingOwners | undefined> {
    const [missing] = await this.ofAll([owners]).catch(() => []);
    return missing;
  }

  /**
   * Adds the administrators if an app has owners, and they reach nobody. Those
   * owners stay recipients, because a processor can post to a group's channel.
   *
   * @param entityRefs - The owners, or entities that stand for them.
   */
  async recipients(
    entityRefs: string[],
    owners: string[],
  ): Promise<Recipients> {
    try {
      await this.#load(entityRefs.length ? [...entityRefs, ...owners] : []);
      if (this.#reachesUsers(entityRefs))
        return { entityRefs, reach: 'owners' };
    } catch (error) {
      this.options.logger.info(
        `Cannot check whom ${entityRefs.join(', ')} reaches in the catalog.`,
        { error: String(error) },
      );
      const wereMissing =
        owners.length > 0 &&
        owners.every(it => (this.#known.get(it) ?? 'users') !== 'users');
      if (!wereMissing || this.#fallback() === 'nobody')
        return { entityRefs, reach: 'unknown' };
    }
    if (owners.length === 0) return { entityRefs, reach: 'nobody' };
    return {
      entityRefs: [...new Set([...entityRefs, ...this.#admins])],
      reach: this.#fallback(),
    };
  }

  /** The users that each of the lists reaches. None if the catalog does not respond. */
  async commonUsers(lists: string[][]): Promise<string[]> {
    const graph = await withDeadline(
      this.options.clock,
      CATALOG_MS,
      this.#expand([...new Set(lists.flat())], targetsOf),
    ).catch(() => undefined);
    if (!graph) return [];
    const [first, ...others] = lists.map(refs => reachedBy(refs, graph));
    return [...first].filter(
      ref => isUser(ref) && others.every(it => it.has(ref)),
    );
  }

  #fallback(): 'administrators' | 'nobody' {
    return this.#reachesUsers(this.#admins) ? 'administrators' : 'nobody';
  }

  #reachesUsers(refs: string[]): boolean {
    return refs.some(it => this.#known.get(it) === 'users');
  }

  async #load(owners: string[]): Promise<void> {
    if (owners.length === 0) return;
    const refs = [...new Set([...owners, ...this.#admins])];
    const graph = await withDeadline(
      this.options.clock,
      CATALOG_MS,
      this.#expand(refs, untilUser),
    );
    for (const ref of refs) this.#known.set(ref, reachOf(ref, graph));
  }

  /** Reads what each reference stands for, level by level. */
  async #expand(
    refs: string[],
    follow: (entity: Entity) => string[],
  ): Promise<Map<string, string[]>> {
    const { auth, catalog } = this.options;
    const credentials = await auth.getOwnServiceCredentials();
    const graph = new Map<string, string[]>();
    const requested = new Set<string>();
    let level = refs.filter(it => !isUser(it));
    while (level.length > 0) {
      for (const entityRefs of chunk(level, BATCH)) {
        const { items } = await catalog.getEntitiesByRefs(
          { entityRefs, fields: ['kind', 'relations'] },
          { credentials },
        );
        for (const [index, ref] of entityRefs.entries()) {
          const entity = items[index];
          if (entity) graph.set(ref, follow(entity));
          requested.add(ref);
        }
      }
      level = [...new Set(level.flatMap(it => graph.get(it) ?? []))].filter(
        it => !isUser(it) && !requested.has(it),
      );
    }
    return graph;
  }
}

/** Backstage notifies a user whether or not the catalog has that user. */
function isUser(ref: string): boolean {
  return /^user:/i.test(ref);
}

/**
 * Follows Backstage's default recipient resolver: a group stands for its
 * members and child groups, and any other entity for its first owner.
 */
function targetsOf(entity: Entity): string[] {
  const related = (type: string) =>
    (entity.relations ?? [])
      .filter(it => it.type === type)
      .map(it => it.targetRef);
  if (!isGroupEntity(entity)) return related(RELATION_OWNED_BY).slice(0, 1);
  return [
    ...related(RELATION_HAS_MEMBER).filter(isUser),
    ...related(RELATION_PARENT_OF),
  ];
}

/** One user is enough to know that an entity reaches somebody. */
function untilUser(entity: Entity): string[] {
  const targets = targetsOf(entity);
  const user = targets.find(isUser);
  return user ? [user] : targets;
}

function reachedBy(refs: string[], graph: Map<string, string[]>): Set<string> {
  // The loop also visits what it adds, and each reference once, so a cycle ends.
  const reached = new Set(refs);
  for (const next of reached)
    for (const target of graph.get(next) ?? []) reached.add(target);
  return reached;
}

function reachOf(ref: string, graph: Map<string, string[]>): Reach {
  if ([...reachedBy([ref], graph)].some(isUser)) return 'users';
  return graph.has(ref) ? 'empty' : 'missing';
}
