import {
  ANNOTATION_EXPECTED_OWNER,
  AppRef,
  Ownership,
  StatefulSetFacts,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { CreateSettings } from '../create';
import { AppStore } from '../state';
import { describedComponent } from './describedComponent';
import { EntityOwners } from './EntityOwners';

/** The part of an app's record that determines its owners. */
export interface OwnedApp {
  view: { ref: AppRef; entityRefs: string[] };
  statefulSet: StatefulSetFacts;
}

/**
 * Determines who owns apps. Normally these are the catalog owners of the
 * entities that the StatefulSet names. A StatefulSet can also name the owner
 * itself, which holds before the catalog has the entity and whoever adds it.
 */
export class AppOwners {
  readonly #entities: EntityOwners;
  readonly #settings: CreateSettings;
  readonly #store: AppStore;
  readonly #described = new WeakMap<
    StatefulSetFacts,
    ReturnType<typeof describedComponent>
  >();

  constructor(options: {
    entities: EntityOwners;
    settings: CreateSettings;
    store: AppStore;
  }) {
    this.#entities = options.entities;
    this.#settings = options.settings;
    this.#store = options.store;
  }

  /** Sees to it that `of` knows the owners of these apps as of the last minute. */
  async load(records: Iterable<OwnedApp | undefined>): Promise<void> {
    await this.#entities.load(
      [...records].flatMap(it => (it ? this.#catalogRefs(it) : [])),
    );
  }

  /** Entity references of those who own the app; none of one that does not exist. */
  of(record: OwnedApp | undefined): string[] {
    if (!record) return [];
    const { annotations, creationTimestamp } = record.statefulSet;
    const expected = annotations[ANNOTATION_EXPECTED_OWNER];
    if (expected !== undefined) return parseOwner(expected);
    const described = this.#describedBy(record);
    return [
      ...(described ? [described.description.owner.toLowerCase()] : []),
      ...this.#ownersOf(this.#catalogRefs(record), creationTimestamp),
    ];
  }

  /**
   * Those who own what is left of an app.
   *
   * @param createdAt - when the remaining object was created, if known.
   */
  async ofLeft(
    ownership: Ownership | undefined,
    createdAt?: string,
  ): Promise<string[]> {
    if (!ownership) return [];
    const { entityRef, owner } = ownership;
    if (owner !== undefined) return [owner];
    await this.#entities.load([entityRef]);
    return this.#ownersOf([entityRef], createdAt);
  }

  /** Whether another app names this entity without having this owner. */
  async isNamedByOthers(
    entityRef: string,
    { ref, owner }: { ref: AppRef; owner: string },
  ): Promise<boolean> {
    const others = [...this.#store.records()].filter(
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
    return this.#entities.of(
      entityRefs.filter(entityRef => {
        const app = this.#entities.describingApp(entityRef);
        if (app === undefined) return true;
        const describedAt = this.#store.get(app)?.statefulSet.creationTimestamp;
        return Date.parse(describedAt ?? '') < Date.parse(createdAt ?? '');
      }),
    );
  }

  /** Entities whose owners the catalog has to be asked for. */
  #catalogRefs(record: OwnedApp): string[] {
    const described = this.#describedBy(record)?.entityRef;
    return record.view.entityRefs.filter(ref => ref !== described);
  }

  #describedBy(record: OwnedApp): ReturnType<typeof describedComponent> {
    const { statefulSet } = record;
    if (!this.#described.has(statefulSet)) {
      const described = describedComponent(record, this.#settings);
      this.#described.set(statefulSet, described);
    }
    return this.#described.get(statefulSet);
  }
}

function parseOwner(text: string): string[] {
  try {
    const ref = parseEntityRef(text.trim(), { defaultKind: 'group' });
    return [stringifyEntityRef(ref)];
  } catch {
    // Falling back to the catalog would undo the protection that was intended.
    return [];
  }
}
