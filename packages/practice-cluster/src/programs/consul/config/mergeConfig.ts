import { ConfigTree, ConfigValue } from './ConfigTree';

/** Merges configurations: later values override, and lists are concatenated. */
export function mergeConfig(trees: readonly ConfigTree[]): ConfigTree {
  const merged: ConfigTree = new Map();
  for (const tree of trees) {
    for (const [key, value] of tree) {
      merged.set(key, mergeValue(merged.get(key), value));
    }
  }
  return merged;
}

function mergeValue(
  before: ConfigValue | undefined,
  value: ConfigValue,
): ConfigValue {
  if (before instanceof Map && value instanceof Map) {
    return mergeConfig([before, value]);
  }
  if (Array.isArray(before) && Array.isArray(value)) {
    return [...before, ...value];
  }
  return value;
}
