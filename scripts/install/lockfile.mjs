const numbers = version => version.split('.').map(Number);

function compare(a, b) {
  const [left, right] = [numbers(a), numbers(b)];
  return left.map((part, at) => part - right[at]).find(Boolean) ?? 0;
}

/** Compares two versions of the form `1.2.3`. */
export function isAtLeast(version, minimum) {
  return compare(version, minimum) >= 0;
}

/** Understands only what the plugins' ranges use: `^1.2.3`, joined by `||`. */
function satisfies(version, range) {
  return range.split('||').some(alternative => {
    const [, minimum] = /^\s*\^(\d+\.\d+\.\d+)\s*$/.exec(alternative) ?? [];
    if (!minimum) return false;
    const fixed = numbers(minimum).findIndex(Boolean) + 1;
    const series = text => numbers(text).slice(0, fixed).join();
    return series(version) === series(minimum) && isAtLeast(version, minimum);
  });
}

/** The start of a yarn.lock entry for a release from a registry. */
const ENTRY =
  /^"(.+)":\r?\n {2}version: (\d+\.\d+\.\d+)\r?\n {2}resolution: "(.+)@npm:\2[":]/gm;

/**
 * Resolves each `[name, range]` to the highest matching version that yarn.lock
 * already has. Yarn would resolve a range that it has not seen before to the
 * newest release, and install a second copy of the package.
 */
export function reuseLockedVersions(lockfile, dependencies) {
  const entries = Array.from(
    lockfile.matchAll(ENTRY),
    ([, key, version, name]) => ({ key, version, name, added: new Set() }),
  ).sort((a, b) => compare(b.version, a.version));
  for (const [name, range] of dependencies) {
    const descriptor = `${name}@npm:${range}`;
    const own = entries.filter(entry => entry.name === name);
    if (own.some(({ key }) => key.split(', ').includes(descriptor))) continue;
    own.find(({ version }) => satisfies(version, range))?.added.add(descriptor);
  }
  return entries
    .filter(({ added }) => added.size > 0)
    .reduce((text, { key, added }) => {
      const descriptors = [...key.split(', '), ...added].sort();
      return text.replace(
        `\n"${key}":`,
        () => `\n"${descriptors.join(', ')}":`,
      );
    }, lockfile);
}
