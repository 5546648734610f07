/** Caches a function's result for as long as its argument lives. The argument must not change. */
export function memoize<K extends object, V>(
  compute: (key: K) => V,
): (key: K) => V {
  const results = new WeakMap<K, V>();
  return key => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key)!;
  };
}

/** Like `memoize`, for a caller's own list: only a frozen one is known not to change. */
export function memoizeFrozen<K extends object, V>(
  compute: (key: K) => V,
): (key: K) => V {
  const cached = memoize(compute);
  return key => (Object.isFrozen(key) ? cached(key) : compute(key));
}
