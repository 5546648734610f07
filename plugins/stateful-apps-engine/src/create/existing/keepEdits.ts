import { asList, asRecord, KubernetesObject, MANAGED_BY } from '../../common';
import { canonical } from './fitToApp';

type Json = Record<string, unknown>;

/** A node of `fieldsV1` in `metadata.managedFields`. A leaf stands for its whole value. */
type Fields = { [key: string]: Fields | undefined };

/** One field in the manifests of the old and the new settings, and in the cluster. */
interface Versions<T = unknown> {
  before?: T;
  after?: T;
  live?: T;
  /** What this plugin's apply owns of it. An apply removes the owned fields that it omits. */
  owned?: Fields;
}

/** The lists whose items a server-side apply merges, by the field that identifies an item. */
const LIST_KEYS = new Map([
  ...['containers', 'initContainers', 'env', 'volumes', 'imagePullSecrets'].map(
    it => [it, 'name'] as const,
  ),
  ['volumeMounts', 'mountPath'],
  ['ports', 'containerPort'],
]);

const isSame = (a: unknown, b: unknown): boolean =>
  canonical(a) === canonical(b);

/** `nodeSelector` and the like belong to one manager as a whole. */
const isLeaf = (owned?: Fields): boolean =>
  owned !== undefined && Object.keys(owned).length === 0;

function ownedItem(owned: Fields = {}, item: unknown): Fields | undefined {
  const found = Object.keys(owned).find(
    key =>
      key.startsWith('k:') &&
      Object.entries(JSON.parse(key.slice(2))).every(
        ([name, value]) => asRecord(item)?.[name] === value,
      ),
  );
  return found === undefined ? undefined : owned[found];
}

/** The live order, with each added item after the one that precedes it in the new manifest. */
function mergeOrder({
  before = [],
  after = [],
  live = [],
}: Versions<unknown[]>): unknown[] {
  const order = [...live];
  for (const [index, id] of after.entries()) {
    if (before.includes(id) || order.includes(id)) continue;
    const previous = after.slice(0, index).findLast(it => order.includes(it));
    order.splice(order.indexOf(previous) + 1, 0, id);
  }
  return order;
}

function mergeList(
  key: string,
  { owned, ...lists }: Versions<Json[]>,
  path: string,
  lost: string[],
): unknown[] {
  const [before, after, live] = [lists.before, lists.after, lists.live].map(
    (list = []) => {
      // A port can be listed once for each protocol.
      const idOf = (it: Json) =>
        it.protocol === 'UDP' ? `${it[key]}/UDP` : it[key];
      return new Map(list.map(it => [idOf(it), it]));
    },
  );
  return mergeOrder({
    before: [...before.keys()],
    after: [...after.keys()],
    live: [...live.keys()],
  }).flatMap(
    id =>
      merge(
        {
          before: before.get(id),
          after: after.get(id),
          live: live.get(id),
          owned: ownedItem(owned, live.get(id)),
        },
        `${path}[${id}]`,
        lost,
      ) ?? [],
  );
}

function merge(versions: Versions, path: string, lost: string[]): unknown {
  const { before, after, live, owned } = versions;
  const isUnchanged = isSame(before, after);
  // A part of a probe or a list item would be invalid.
  const isWhole = /(Probe|preStop|\])$/.test(path);
  if (live === undefined)
    return isUnchanged || (isWhole && before) ? undefined : after;
  // The other manager keeps such a field.
  if (isUnchanged && before === undefined && !owned) return undefined;
  if (isUnchanged && isLeaf(owned)) return live;
  if (isWhole && !isUnchanged && after === undefined) {
    if (!isSame(merge({ ...versions, after: before }, path, lost), before))
      lost.push(path);
    return undefined;
  }
  const name = path.slice(path.lastIndexOf('.') + 1);
  const key = LIST_KEYS.get(name);
  if (Array.isArray(live) && key) {
    const items = mergeList(key, versions as Versions<Json[]>, path, lost);
    return items.length > 0 ? items : undefined;
  }
  if (Array.isArray(live) && name === 'args') {
    const args = versions as Versions<string[]>;
    return mergeOrder(args).filter(
      it =>
        args.after?.includes(String(it)) || !args.before?.includes(String(it)),
    );
  }
  if (asRecord(live)) {
    const [old, wanted, found] = [before, after, live].map(
      it => new Map(Object.entries(asRecord(it) ?? {})),
    );
    const entries = [...new Set([...wanted.keys(), ...found.keys()])]
      .map(field => [
        field,
        merge(
          {
            before: old.get(field),
            after: wanted.get(field),
            live: found.get(field),
            owned: owned?.[`f:${field}`],
          },
          `${path}.${field}`,
          lost,
        ),
      ])
      .filter(([, value]) => value !== undefined);
    return entries.length > 0 || after
      ? Object.fromEntries(entries)
      : undefined;
  }
  if (isUnchanged) return live;
  // Under its name, a quantity is compared by value.
  if ([before, after].every(it => !isSame({ [name]: it }, { [name]: live })))
    lost.push(path);
  return after;
}

/**
 * The object to apply, so that only the difference between two manifests changes.
 *
 * @returns also the edited fields that this difference overwrites.
 */
export function keepEdits(
  before: KubernetesObject | undefined,
  after: KubernetesObject,
  live: unknown,
): { object: KubernetesObject; overwritten: string[] } {
  const overwritten: string[] = [];
  if (!live) return { object: after, overwritten };
  const owned = asList(asRecord(asRecord(live)?.metadata)?.managedFields, 256)
    .map(asRecord)
    .find(it => it?.manager === MANAGED_BY && it.operation === 'Apply')
    ?.fieldsV1 as Fields | undefined;
  const object = merge(
    { before, after, live, owned },
    after.kind,
    overwritten,
  ) as KubernetesObject;
  return { object, overwritten };
}
