/**
 * Most keys have a few objects, for which a `Map` takes four times the memory
 * of an array. Above this size, searching an array would be slow.
 */
const MAX_ARRAY_SIZE = 16;

/** Finds objects by keys that are read from them. An object has any number of keys. */
export class Index<T extends { uid: string }> {
  readonly #keysOf: (object: T) => string[];
  readonly #byKey = new Map<string, T[] | Map<string, T>>();

  constructor(keysOf: (object: T) => string[]) {
    this.#keysOf = keysOf;
  }

  add(object: T): void {
    for (const key of this.#keysOf(object)) {
      const bucket = this.#byKey.get(key) ?? [];
      if (!Array.isArray(bucket)) {
        bucket.set(object.uid, object);
        continue;
      }
      const position = bucket.findIndex(({ uid }) => uid === object.uid);
      if (position >= 0) {
        bucket[position] = object;
        continue;
      }
      // Unlike `push`, `concat` reserves no spare room.
      const objects = bucket.concat([object]);
      this.#byKey.set(
        key,
        objects.length > MAX_ARRAY_SIZE
          ? new Map(objects.map(each => [each.uid, each]))
          : objects,
      );
    }
  }

  /** `object` as it was added. */
  remove(object: T): void {
    for (const key of this.#keysOf(object)) {
      const bucket = this.#byKey.get(key) ?? [];
      if (Array.isArray(bucket)) {
        const position = bucket.findIndex(({ uid }) => uid === object.uid);
        if (position >= 0) bucket.splice(position, 1);
      } else bucket.delete(object.uid);
      const size = Array.isArray(bucket) ? bucket.length : bucket.size;
      if (size === 0) this.#byKey.delete(key);
    }
  }

  count(key: string): number {
    const bucket = this.#byKey.get(key) ?? [];
    return Array.isArray(bucket) ? bucket.length : bucket.size;
  }

  /** In the order in which they were added. */
  get(key: string): T[] {
    const bucket = this.#byKey.get(key) ?? [];
    return Array.isArray(bucket) ? bucket.slice() : [...bucket.values()];
  }
}
