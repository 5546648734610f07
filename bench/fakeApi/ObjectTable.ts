import { RecordedObject } from './Recorded';
import { Copy, Template, VERSION_PLACEHOLDER } from './Template';

export type Selector = (fields: RecordedObject) => boolean;

interface Entry {
  key: string;
  /** The labels and fields that selectors can read. */
  fields: RecordedObject;
  /** The object as a list contains it, without `kind` and `apiVersion`. */
  json: () => string;
}

interface Change {
  resourceVersion: number;
  fields: RecordedObject;
  line: string;
}

/** The objects of one resource, in the order of their keys, as in etcd. */
export class ObjectTable {
  private readonly entries: Entry[] = [];
  private readonly changes: Change[] = [];
  private readonly watchers = new Set<(change: Change) => void>();

  constructor(
    readonly kind: string,
    readonly apiVersion: string,
  ) {}

  /** Adds each object once per copy. */
  add(
    objects: RecordedObject[],
    copies: Copy[],
    nextVersion: () => number,
  ): void {
    for (const { kind: _kind, apiVersion: _version, ...object } of objects) {
      const metadata = {
        ...object.metadata,
        resourceVersion: VERSION_PLACEHOLDER,
      };
      const whole = new Template(JSON.stringify({ ...object, metadata }));
      const selectable = new Template(JSON.stringify(selectableOf(object)));
      for (const copy of copies) {
        const version = nextVersion();
        const fields: RecordedObject = JSON.parse(selectable.render(copy));
        this.entries.push({
          key: `${fields.metadata.namespace ?? ''}/${fields.metadata.name}`,
          fields,
          json: () => whole.render(copy, version),
        });
      }
    }
    this.entries.sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  /** `change` must leave the labels and selectable fields as they are. */
  update(
    key: string,
    resourceVersion: number,
    change: (object: any) => void,
  ): void {
    const entry = this.entries.find(each => each.key === key);
    if (!entry) throw new Error(`${this.kind} ${key} does not exist.`);
    const object = JSON.parse(entry.json());
    change(object);
    this.publish('MODIFIED', entry, object, resourceVersion);
  }

  /** The object's JSON, with `kind` and `apiVersion`. */
  get(key: string): string | undefined {
    const json = this.entries.find(each => each.key === key)?.json();
    const { kind, apiVersion } = this;
    return json && JSON.stringify({ kind, apiVersion, ...JSON.parse(json) });
  }

  /** Appends the object, so that the offsets of pages stay valid. */
  create(key: string, object: RecordedObject, resourceVersion: number): void {
    const fields = selectableOf(object) as RecordedObject;
    const entry = { key, fields, json: () => '' };
    this.entries.push(entry);
    this.publish('ADDED', entry, object, resourceVersion);
  }

  /** Only for an object that `create` has appended. */
  delete(key: string, resourceVersion: number): void {
    const index = this.entries.findLastIndex(each => each.key === key);
    const [entry] = this.entries.splice(index, 1);
    this.publish('DELETED', entry, JSON.parse(entry.json()), resourceVersion);
  }

  private publish(
    type: string,
    entry: Entry,
    object: any,
    resourceVersion: number,
  ): void {
    object.metadata.resourceVersion = String(resourceVersion);
    const json = JSON.stringify(object);
    entry.json = () => json;
    const { kind, apiVersion } = this;
    const event = { type, object: { kind, apiVersion, ...object } };
    const line = `${JSON.stringify(event)}\n`;
    const made = { resourceVersion, fields: entry.fields, line };
    this.changes.push(made);
    for (const watcher of this.watchers) watcher(made);
  }

  /** Up to `limit` matching objects, and the offset of the next page. */
  page(
    offset: number,
    limit: number,
    matches: Selector,
  ): { items: string[]; next?: number } {
    const items: string[] = [];
    for (let position = offset; position < this.entries.length; position++) {
      const entry = this.entries[position];
      if (!matches(entry.fields)) continue;
      if (items.length === limit) return { items, next: position };
      items.push(entry.json());
    }
    return { items };
  }

  /** Reports past and future changes after a version. Returns a function that unsubscribes. */
  watch(
    after: number,
    matches: Selector,
    onLine: (line: string) => void,
  ): () => void {
    const watcher = ({ fields, line }: Change) => {
      if (matches(fields)) onLine(line);
    };
    for (const change of this.changes) {
      if (change.resourceVersion > after) watcher(change);
    }
    this.watchers.add(watcher);
    return () => this.watchers.delete(watcher);
  }
}

function selectableOf(object: Record<string, any>): object {
  const { metadata, spec, status, involvedObject, reason, source } = object;
  const { name, namespace, labels } = metadata;
  const { nodeName, clusterIP, type } = spec ?? {};
  return {
    metadata: { name, namespace, labels },
    spec: { nodeName, clusterIP, type },
    status: { phase: status?.phase },
    ...{ involvedObject, reason, source, type: object.type },
    reportingComponent: object.reportingComponent,
  };
}
