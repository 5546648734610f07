import { isPlainObject } from '../patch/isPlainObject';
import { FieldSet } from './FieldSet';

const SELF = '.';

/** {@link FieldSet}s as the API writes them. */
export const fieldsV1 = {
  encode(set: FieldSet): Record<string, unknown> {
    const below = [...set.children].map(
      ([element, child]) => [element, fieldsV1.encode(child)] as const,
    );
    below.sort(([one], [other]) => (one < other ? -1 : 1));
    const self = set.isMember && below.length > 0 ? [[SELF, {}] as const] : [];
    return Object.fromEntries([...self, ...below]);
  },

  /** `undefined` if the JSON is not a valid field set. */
  decode(json: unknown): FieldSet | undefined {
    const set = decode(json);
    return set && new FieldSet(false, set.children);
  },
};

function decode(json: unknown): FieldSet | undefined {
  if (!isPlainObject(json)) return undefined;
  const children = new Map<string, FieldSet>();
  const entries = Object.entries(json);
  for (const [element, below] of entries) {
    if (element === SELF) continue;
    const child = decode(below);
    if (!child || !/^[fkvi]:/.test(element)) return undefined;
    children.set(element, child);
  }
  return new FieldSet(entries.length === 0 || SELF in json, children);
}
