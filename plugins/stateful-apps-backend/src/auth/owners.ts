import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import {
  AccessView,
  ANNOTATION_CATALOG_INFO,
  ANNOTATION_EXPECTED_OWNER,
  AppRef,
  MissingOwners,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  formatAppName,
  matchesNamespace,
  StatefulSetFacts,
  tryParseAppId,
} from '@stateful-apps/backstage-plugin-common/internal';
import { describedEntity, Ownership } from '@stateful-apps/engine/create';
import { SetupFacts } from '@stateful-apps/engine/setup';
import { Clock } from '../lib/clock';
import { AppStore } from '../status/AppStore';
import { DerivedOwners } from './DerivedOwners';
import { CATALOG_SILENT, EntityLinks, Link } from './EntityLinks';
import { EntityOwners } from './EntityOwners';
import { NamedOwners, OwnerCheck, Recipients } from './OwnerCheck';

/** The namespaces with app creation, by cluster. */
export interface CreationScope {
  clusters: ReadonlyMap<string, { namespaces: string[] }>;
}

/**
 * The component that an app's StatefulSet describes. It only counts in
 * namespaces with app creation. Otherwise anyone who can write a StatefulSet
 * could give any component any owner, and ownership grants permissions.
 */
export function describedComponent(
  { view: { ref }, statefulSet }: OwnedApp,
  { clusters }: CreationScope,
): ReturnType<typeof describedEntity> {
  const { namespaces = [] } = clusters.get(ref.cluster) ?? {};
  return matchesNamespace(namespaces, ref.namespace)
    ? describedEntity(statefulSet)
    : undefined;
}

const CHECK_MS = 60_000;

/** The part of an app's record that determines its owners. */
export interface OwnedApp {
  view: { ref: AppRef; entityRefs: string[] };
  statefulSet: StatefulSetFacts;
}

/**
 * Determines who owns apps. Normally these are the catalog owners of the
 * entities that the StatefulSet names. A StatefulSet can also name the owner
 * itself, which applies before the catalog has the entity, no matter who adds it.
 * If it names neither, `DerivedOwners` decides.
 */
export class AppOwners {
  readonly #described = new WeakMap<
    StatefulSetFacts,
    ReturnType<typeof describedComponent>
  >();

  constructor(
    private readonly options: {
      entities: EntityOwners;
      links: EntityLinks;
      derived: DerivedOwners;
      check: OwnerCheck;
      settings: CreationScope;
      store: AppStore;
    },
  ) {}

  /**
   * Ensures that `of` has owners for these apps that are at most a minute old.
   */
  async load(records: Iterable<OwnedApp | undefined>): Promise<void> {
    const apps = [...records].flatMap(it => it ?? []);
    const links = apps.flatMap(it => this.#linksOf(it, expectedOwners(it)));
    await this.options.entities.load(links.map(link => link.entityRef));
    await this.options.links.sync(links);
    await this.options.derived.load(apps);
  }

  /** Where an app's owners come from, if its StatefulSet names none. */
  derivedFrom(record: OwnedApp): AccessView['ownersFrom'] {
    return this.options.derived.of(record)?.from;
  }

  /** The watched apps that have no owner. */
  async listUnowned(): Promise<SetupFacts['unowned']> {
    const records = [...this.options.store.records()];
    await this.load(records);
    const unowned = records
      .filter(it => this.of(it).length === 0)
      .map(it => ({
        app: formatAppName(it.view.ref),
        why: this.whyUnowned(it),
      }));
    return unowned.some(it => it.why?.includes(CATALOG_SILENT))
      ? 'unknown'
      : unowned;
  }

  /** Why a selection of these apps by owner may be incomplete. */
  problemsOf(records: readonly OwnedApp[]): string[] {
    return records.some(it => this.whyUnowned(it)?.includes(CATALOG_SILENT))
      ? [
          `Some apps may be missing, because ${CATALOG_SILENT} with their owners.`,
        ]
      : [];
  }

  /** The watched apps with an owner that reaches no user. Rejects if the catalog does not respond. */
  async listMissing(): Promise<SetupFacts['missingOwners']> {
    const records = [...this.options.store.records()];
    await this.load(records);
    const results = await this.options.check.ofAll(
      records.map(it => this.#named(it)),
    );
    return results.flatMap((missing, index) =>
      missing
        ? { ...missing, app: formatAppName(records[index].view.ref) }
        : [],
    );
  }

  /** Those of the owners in `of` that reach no user. */
  missingOf(record: OwnedApp): Promise<MissingOwners | undefined> {
    return this.options.check.of(this.#named(record));
  }

  /** Why an app's entity or label gives it no owner. `undefined` if it has neither. */
  whyUnowned(record: OwnedApp): string | undefined {
    if (expectedOwners(record))
      return `its annotation ${ANNOTATION_EXPECTED_OWNER} is not an entity reference`;
    const { links, derived } = this.options;
    const causes = new Set(
      this.#linksOf(record).map(it => links.whyUnowned(it)),
    );
    return [...causes].join(', or ') || derived.whyNone(record);
  }

  /** Checks all apps regularly, so that a missing entity is recorded even if nobody opens its app. Returns a function that stops it. */
  watch(clock: Clock): () => void {
    let isStopped = false;
    let cancel: () => void;
    const schedule = () => {
      cancel = clock.after(CHECK_MS, async () => {
        await this.load(this.options.store.records());
        this.options.links.evict();
        if (!isStopped) schedule();
      });
    };
    schedule();
    return () => {
      isStopped = true;
      cancel();
    };
  }

  /** Who gets the app's notifications: its owners and, if they reach nobody, the administrators. */
  async recipientsOf(record: OwnedApp): Promise<Recipients> {
    await this.load([record]);
    const entityRefs = [...new Set(this.#asRecipients(record))];
    return this.options.check.recipients(entityRefs, this.of(record));
  }

  /** The users in `among` who own each of these apps. None if the catalog does not respond. */
  usersOwning(records: OwnedApp[], among: string[]): Promise<string[]> {
    return this.options.check.commonUsers([
      among,
      ...records.map(it => this.of(it)),
    ]);
  }

  /** The same as `recipientsOf`, for the last known owners of a deleted app. */
  recipientsFor(owners: string[]): Promise<Recipients> {
    return this.options.check.recipients(owners, owners);
  }

  /** An entity stands for its owner unless that owner is refused. Backstage would notify only the first of several. */
  #asRecipients(record: OwnedApp): string[] {
    const expected = expectedOwners(record);
    if (expected) return expected;
    const owners = this.of(record);
    if (record.view.entityRefs.length === 0) {
      // The label gave an owner when the notice became due, so the notice is retried.
      const why = owners.length === 0 && this.options.derived.whyNone(record);
      if (why) throw new Error(`Cannot determine the app's owners: ${why}.`);
      return owners;
    }
    return record.view.entityRefs.flatMap(entityRef => {
      if (entityRef === this.#describedBy(record)?.entityRef) return owners;
      const entity = this.options.entities.get(entityRef);
      if (!entity) {
        throw new Error(
          `Cannot read the owners of ${entityRef} from the catalog.`,
        );
      }
      if (entity === 'missing') return entityRef;
      const accepted = entity.owners.filter(owner => owners.includes(owner));
      const isWhole = accepted.length === entity.owners.length;
      return isWhole && accepted.length <= 1 ? entityRef : accepted;
    });
  }

  /** The entity references of the app's owners. A missing app has none. */
  of(record: OwnedApp | undefined): string[] {
    return record ? this.#named(record).map(it => it.owner) : [];
  }

  #named(record: OwnedApp): NamedOwners {
    const named = (owners: string[], namedIn: string) =>
      owners.map(owner => ({ owner, namedIn }));
    const { creationTimestamp } = record.statefulSet;
    const expected = expectedOwners(record);
    if (expected)
      return named(
        expected,
        `the StatefulSet's annotation ${ANNOTATION_EXPECTED_OWNER}`,
      );
    const derived = this.options.derived.of(record);
    const described = this.#describedBy(record);
    return [
      ...(derived ? named(derived.owners, derived.namedIn) : []),
      ...named(
        described ? [described.description.owner.toLowerCase()] : [],
        `the StatefulSet's annotation ${ANNOTATION_CATALOG_INFO}`,
      ),
      ...this.#linksOf(record).flatMap(link => {
        const allowed = this.options.links.allowed(link);
        const owners = this.#ownersOf([link.entityRef], creationTimestamp);
        return named(
          owners.filter(it => allowed.includes(it)),
          `spec.owner of ${link.entityRef}`,
        );
      }),
    ];
  }

  /**
   * The owners of the objects that a deleted app left behind.
   *
   * @param createdAt - when the remaining object was created, if known.
   */
  async ofLeftovers(
    ref: AppRef,
    ownership: Ownership | undefined,
    createdAt?: string,
  ): Promise<string[]> {
    if (!ownership) return [];
    const { entityRef, owner } = ownership;
    if (owner !== undefined) return [owner];
    await this.options.entities.load([entityRef]);
    const allowed = await this.options.links.allowedForLeftovers({
      ref,
      entityRef,
    });
    if (allowed?.isExpected) return allowed.owners;
    return this.#ownersOf([entityRef], createdAt).filter(
      it => allowed?.owners.includes(it) ?? true,
    );
  }

  /** Whether another app names this entity without having this owner. */
  async isNamedByOthers(
    entityRef: string,
    { ref, owner }: { ref: AppRef; owner: string },
  ): Promise<boolean> {
    const others = [...this.options.store.records()].filter(
      ({ view }) =>
        view.entityRefs.includes(entityRef) &&
        stringifyAppRef(view.ref) !== stringifyAppRef(ref),
    );
    await this.load(others);
    return others.some(other => !this.of(other).includes(owner));
  }

  /**
   * Anyone who may create an app can have it describe a component. Such a
   * component therefore gives no ownership of objects that are older than its app.
   */
  #ownersOf(entityRefs: string[], createdAt: string | undefined): string[] {
    const { entities, store } = this.options;
    return entities.of(
      entityRefs.filter(entityRef => {
        const id = entities.describingAppId(entityRef);
        if (id === undefined) return true;
        const app = tryParseAppId(id);
        const describedAt =
          app && store.get(app)?.statefulSet.creationTimestamp;
        return Date.parse(describedAt ?? '') < Date.parse(createdAt ?? '');
      }),
    );
  }

  /** Links to the entities whose owners come from the catalog. */
  #linksOf(record: OwnedApp, expected?: string[]): Link[] {
    const described = this.#describedBy(record)?.entityRef;
    const { ref, entityRefs } = record.view;
    const setUid = appUidOf(record.statefulSet);
    return entityRefs
      .filter(entityRef => entityRef !== described)
      .map(entityRef => ({ ref, setUid, entityRef, expected }));
  }

  #describedBy(record: OwnedApp): ReturnType<typeof describedComponent> {
    const { statefulSet } = record;
    if (!this.#described.has(statefulSet)) {
      const described = describedComponent(record, this.options.settings);
      this.#described.set(statefulSet, described);
    }
    return this.#described.get(statefulSet);
  }
}

function expectedOwners({ statefulSet }: OwnedApp): string[] | undefined {
  const text = statefulSet.annotations[ANNOTATION_EXPECTED_OWNER];
  if (text === undefined) return undefined;
  try {
    const ref = parseEntityRef(text.trim(), { defaultKind: 'group' });
    return [stringifyEntityRef(ref)];
  } catch {
    // Falling back to the catalog would undo the protection that was intended.
    return [];
  }
}
