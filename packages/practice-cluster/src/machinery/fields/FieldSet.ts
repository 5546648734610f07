/**
 * A set of fields, as a tree: the names of its branches are path elements as
 * `fieldsV1` writes them (`f:spec`, `k:{"name":"web"}`, `v:"value"`).
 * Immutable.
 */
export class FieldSet {
  static readonly EMPTY = new FieldSet(false, new Map());

  /** @param isMember - Whether the place itself belongs to the set, not only what lies below it. */
  constructor(
    readonly isMember: boolean,
    readonly children: ReadonlyMap<string, FieldSet>,
  ) {}

  get isEmpty(): boolean {
    return !this.isMember && this.children.size === 0;
  }

  child(element: string): FieldSet {
    return this.children.get(element) ?? FieldSet.EMPTY;
  }

  union(other: FieldSet): FieldSet {
    return this.combine(other, (here, there) => here || there);
  }

  minus(other: FieldSet): FieldSet {
    return this.combine(other, (here, there) => here && !there);
  }

  intersect(other: FieldSet): FieldSet {
    return this.combine(other, (here, there) => here && there);
  }

  /** The paths of all members. */
  *paths(path: readonly string[] = []): Generator<readonly string[]> {
    if (this.isMember) yield path;
    for (const [element, child] of this.children) {
      yield* child.paths([...path, element]);
    }
  }

  private combine(
    other: FieldSet,
    keep: (here: boolean, there: boolean) => boolean,
  ): FieldSet {
    const children = new Map<string, FieldSet>();
    const elements = new Set([
      ...this.children.keys(),
      ...other.children.keys(),
    ]);
    for (const element of elements) {
      const child = this.child(element).combine(other.child(element), keep);
      if (!child.isEmpty) children.set(element, child);
    }
    return new FieldSet(keep(this.isMember, other.isMember), children);
  }
}
