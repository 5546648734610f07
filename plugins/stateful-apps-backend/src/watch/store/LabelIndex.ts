import { Labels } from '../types';
import { Index } from './ObjectIndex';

/** A namespace with fewer objects is searched faster than indexed, and needs no memory for that. */
const MIN_INDEXED = 32;

/** The objects of a namespace that have the same label keys. */
interface Group<T extends { uid: string }> {
  keys: string[];
  /** By `key=value`. All objects are also under the empty string. */
  index: Index<T>;
}

/** Finds the objects of a namespace, also by their labels or their selector. */
export class LabelIndex<
  T extends { uid: string; namespace?: string },
> extends Index<T> {
  readonly #groups = new Map<string, Map<string, Group<T>>>();

  constructor(private readonly labelsOf: (object: T) => Labels) {
    super(it => [it.namespace ?? '']);
  }

  add(object: T): void {
    super.add(object);
    this.#groupOf(object)?.index.add(object);
  }

  remove(object: T): void {
    super.remove(object);
    const group = this.#groupOf(object);
    group?.index.remove(object);
    if (group?.index.count('') === 0)
      this.#groups.get(object.namespace ?? '')?.delete(group.keys.join());
  }

  /**
   * At least the objects that share a label with `labels` and contradict none,
   * and those without labels. Callers apply their own, exact test.
   */
  near(namespace: string, labels: Labels): T[] {
    if (this.count(namespace) < MIN_INDEXED || Object.keys(labels).length === 0)
      return this.get(namespace);
    if (!this.#groups.has(namespace)) {
      this.#groups.set(namespace, new Map());
      for (const it of this.get(namespace)) this.#groupOf(it)!.index.add(it);
    }
    return [...this.#groups.get(namespace)!.values()].flatMap(
      ({ keys, index }) => {
        if (keys.length === 0) return index.get('');
        const [rarest] = keys
          .filter(key => Object.hasOwn(labels, key))
          .map(key => `${key}=${labels[key]}`)
          .sort((a, b) => index.count(a) - index.count(b));
        return rarest ? index.get(rarest) : [];
      },
    );
  }

  #groupOf(object: T): Group<T> | undefined {
    const groups = this.#groups.get(object.namespace ?? '');
    if (!groups) return undefined;
    const keys = Object.keys(this.labelsOf(object)).sort();
    const group = groups.get(keys.join()) ?? {
      keys,
      index: new Index<T>(it => [
        '',
        ...keys.map(key => `${key}=${this.labelsOf(it)[key]}`),
      ]),
    };
    groups.set(keys.join(), group);
    return group;
  }
}
