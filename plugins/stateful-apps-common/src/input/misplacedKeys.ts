import { asRecord } from '../lib/json';
import { CONFIG_KEYS, ConfigKeys } from './configKeys';
import { nearest } from './text';

/** A known key at a place where nothing reads it. */
interface MisplacedKey {
  /** The setting that may be meant, such as `statefulApps.access.adminGroups`. */
  setting: string;
  /** Set if the key could also be another setting, or one of a later release. */
  isGuess: boolean;
  message: string;
}

/** A setting's place, and the keys below it. */
interface Setting {
  path: string[];
  keys: ConfigKeys | true;
}

function withDescendants({ path, keys }: Setting): Setting[] {
  const below = Object.entries(keys).flatMap(([key, children]) =>
    withDescendants({ path: [...path, key], keys: children }),
  );
  return [{ path, keys }, ...below];
}

const TOP: Setting = { path: [], keys: { statefulApps: CONFIG_KEYS } };
const SETTINGS = withDescendants(TOP);
const named = (key: string): Setting[] =>
  SETTINGS.filter(it => it.path.at(-1) === key);

/** The entries of an object, or of each item of a list. */
const entriesOf = (value: unknown): Array<[string, unknown]> =>
  [value].flat().flatMap(it => Object.entries(asRecord(it) ?? {}));

/** Tells a setting from a label, a namespace or another plugin's section of the same name. */
function isUnmistakable(key: string, value: unknown): boolean {
  const children = entriesOf(value).map(([name]) => named(name));
  return (
    /^(adminGroups|allowedImages|gracePeriod|safetyDays)$/.test(key) ||
    (children.every(it => it.length > 0) &&
      children.flat().some(it => it.path.at(-2) === key))
  );
}

/** Whether a setting is absent, together with at most `parents` of its parents. */
function lacks(value: unknown, path: string[], parents: number): boolean {
  if (value === undefined || value === null) return path.length <= parents;
  const [key, ...rest] = path;
  return (
    key !== undefined &&
    [value].flat().some(it => lacks(asRecord(it)?.[key], rest, parents))
  );
}

/**
 * Finds known keys at the wrong depth, once for each setting that could be meant.
 *
 * @param config - The whole app config, because a section can slip out of `statefulApps`.
 */
export function findMisplacedKeys(config: unknown): MisplacedKey[] {
  function* visit(value: unknown, at: Setting): Iterable<MisplacedKey> {
    const valid = Object.keys(at.keys);
    const takesAnyKey = at === TOP || at.keys === true;
    for (const [key, child] of entriesOf(value)) {
      const path = [...at.path, key];
      if (at.keys !== true && valid.includes(key)) {
        yield* visit(child, { path, keys: at.keys[key] });
        continue;
      }
      if (takesAnyKey ? !isUnmistakable(key, child) : nearest(key, valid)) {
        if (at.keys === true) yield* visit(child, { path, keys: true });
        continue;
      }
      const all = named(key);
      // Wrong indentation moves a key only up or down its own branch.
      const inBranch = all.filter(it =>
        it.path.slice(0, -1).every((name, i) => name === (at.path[i] ?? name)),
      );
      const isRelated =
        all[0]?.path[1] === path[1] || isUnmistakable(key, child);
      const isGuess = inBranch.length !== 1 && !(all.length === 1 && isRelated);
      // Backups and snapshots have the same retention rules.
      const isRare =
        all.length === 1 || all.every(it => it.path.at(-2) === 'retention');
      const isCertain = !isGuess && isRare && !takesAnyKey;
      for (const meant of inBranch.length > 0 ? inBranch : all) {
        // A common key, such as `namespaces`, is not missing from a list that nobody wrote.
        const parents = isRare || meant.path.length <= 3 ? Infinity : 0;
        if (!isCertain && !lacks(config, meant.path, parents)) continue;
        const [written, setting] = [path.join('.'), meant.path.join('.')];
        const message = `The config key ${written} is misplaced. Did you mean ${setting}? Correct its indentation, or remove it.`;
        yield { setting, isGuess, message };
        // A section that moves left takes the keys after it along.
        if (!isGuess) yield* visit(child, meant);
      }
    }
  }
  return [...visit(config, TOP)];
}
