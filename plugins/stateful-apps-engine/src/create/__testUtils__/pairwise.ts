/** Two values of different parameters, as parameter and value indexes. */
type Pair = readonly [number, number, number, number];

function allPairs(sizes: number[]): Map<string, Pair> {
  const pairs = new Map<string, Pair>();
  for (const [a, sizeA] of sizes.entries()) {
    for (const [b, sizeB] of sizes.entries()) {
      if (b <= a) continue;
      for (let i = 0; i < sizeA; i++) {
        for (let j = 0; j < sizeB; j++)
          pairs.set(key(a, i, b, j), [a, i, b, j]);
      }
    }
  }
  return pairs;
}

function key(a: number, i: number, b: number, j: number): string {
  return a < b ? `${a}:${i} ${b}:${j}` : `${b}:${j} ${a}:${i}`;
}

/**
 * How many uncovered pairs a value would cover together with the chosen values.
 */
function gain(
  open: ReadonlyMap<string, Pair>,
  chosen: ReadonlyMap<number, number>,
  parameter: number,
  value: number,
): number {
  let count = 0;
  for (const [other, index] of chosen) {
    if (open.has(key(parameter, value, other, index))) count += 1;
  }
  return count;
}

function nextRow(
  open: ReadonlyMap<string, Pair>,
  sizes: number[],
  [a, i, b, j]: Pair,
): Map<number, number> {
  const chosen = new Map([
    [a, i],
    [b, j],
  ]);
  for (const [parameter, size] of sizes.entries()) {
    if (chosen.has(parameter)) continue;
    let best = 0;
    for (let value = 1; value < size; value++) {
      const better =
        gain(open, chosen, parameter, value) >
        gain(open, chosen, parameter, best);
      if (better) best = value;
    }
    chosen.set(parameter, best);
  }
  return chosen;
}

/**
 * A small, deterministic set of combinations that covers every pair of values
 * of two parameters.
 *
 * @public
 */
export function pairwise<T extends object>(choices: {
  readonly [K in keyof T]: readonly T[K][];
}): T[] {
  const names = Object.keys(choices) as Array<keyof T>;
  const sizes = names.map(name => choices[name].length);
  const open = allPairs(sizes);
  const rows: T[] = [];
  for (let [first] = open.values(); first; [first] = open.values()) {
    const chosen = nextRow(open, sizes, first);
    for (const [a, i] of chosen) {
      for (const [b, j] of chosen) open.delete(key(a, i, b, j));
    }
    const values = names.map((name, parameter) => [
      name,
      choices[name][chosen.get(parameter)!],
    ]);
    rows.push(Object.fromEntries(values));
  }
  return rows;
}
