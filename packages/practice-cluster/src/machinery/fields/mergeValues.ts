import { isPlainObject } from '../patch/isPlainObject';
import { FieldType } from '../schema/FieldType';
import { schema } from '../schema/schema';
import { isAtomic } from './isAtomic';
import { listElements } from './listElements';

/**
 * Merges applied values into live ones, removing nothing. Applied list entries
 * take the applied order; each other entry stays before the entry that it
 * preceded.
 */
export function mergeValues(
  type: FieldType,
  live: unknown,
  applied: unknown,
): unknown {
  if (applied === undefined) return live;
  if (live === undefined || isAtomic(type)) return applied;
  if (type.is === 'list') return mergeLists(type, live, applied);
  if (!isPlainObject(live) || !isPlainObject(applied)) return applied;
  const merged = new Map(Object.entries(live));
  for (const [name, value] of Object.entries(applied)) {
    const inner = schema.child(type, name);
    merged.set(
      name,
      inner ? mergeValues(inner, merged.get(name), value) : value,
    );
  }
  return Object.fromEntries(merged);
}

function mergeLists(
  type: Extract<FieldType, { is: 'list' }>,
  live: unknown,
  applied: unknown,
): unknown[] {
  const before = listElements(type, live);
  const wanted = listElements(type, applied);
  const known = new Map(before);
  const applies = new Set(wanted.map(([element]) => element));
  const merged: unknown[] = [];
  /**
   * Merges the applied entries up to and including `last`, or all that remain.
   */
  const take = (last?: string) => {
    while (wanted.length > 0) {
      const [element, entry] = wanted.shift()!;
      merged.push(mergeValues(type.items, known.get(element), entry));
      if (element === last) return;
    }
  };
  for (const [element, entry] of before) {
    if (!applies.has(element)) merged.push(entry);
    else if (wanted.find(([next]) => known.has(next))?.[0] === element) {
      take(element);
    }
  }
  take();
  return merged;
}
