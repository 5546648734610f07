import { FieldSet } from './FieldSet';

/** Collects paths for a {@link FieldSet}. */
export class FieldSetBuilder {
  private isMember = false;
  private readonly children = new Map<string, FieldSetBuilder>();

  static from(paths: readonly (readonly string[])[]): FieldSet {
    const builder = new FieldSetBuilder();
    for (const path of paths) builder.add(path);
    return builder.build();
  }

  add(path: readonly string[]): void {
    const [element, ...rest] = path;
    if (element === undefined) {
      this.isMember = true;
      return;
    }
    let child = this.children.get(element);
    if (!child) this.children.set(element, (child = new FieldSetBuilder()));
    child.add(rest);
  }

  build(): FieldSet {
    return new FieldSet(
      this.isMember,
      new Map(
        [...this.children].map(([element, child]) => [element, child.build()]),
      ),
    );
  }
}
