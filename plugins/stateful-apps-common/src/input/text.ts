/** Longer text is not a typo of a name, and comparing it would be slow. */
const MAX_COMPARED_LENGTH = 253;

/** Splits a list of names at commas, semicolons and whitespace, and drops empty items. */
export function splitList(text: string): string[] {
  return text.split(/[\s,;]+/).filter(Boolean);
}

/** The valid value that `text` is most likely a typo of, if one is close enough. */
export function nearest(
  text: string,
  valid: Iterable<string>,
): string | undefined {
  if (text.length > MAX_COMPARED_LENGTH) return undefined;
  const typed = simplify(text);
  let best: string | undefined;
  let limit = Math.min(3, Math.floor(typed.length / 4)) + 1;
  for (const candidate of valid) {
    const simple = simplify(candidate);
    if (Math.abs(simple.length - typed.length) >= limit) continue;
    const distance = editDistance(typed, simple);
    if (distance < limit) [best, limit] = [candidate, distance];
  }
  return best;
}

/** ` Did you mean "prod"?`, to append to a sentence. Empty if no valid value is close. */
export function didYouMean(text: string, valid: Iterable<string>): string {
  const match = nearest(text, valid);
  return match === undefined ? '' : ` Did you mean ${quoteValue(match)}?`;
}

/** Quotes and shortens a value for a message. */
export function quoteValue(text: string): string {
  return JSON.stringify(text.length > 120 ? `${text.slice(0, 119)}…` : text);
}

function simplify(text: string): string {
  return text.toLowerCase().replace(/[\s_-]/g, '');
}

/** Levenshtein distance in which swapping two adjacent characters counts as one edit. */
function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const isSwap = i > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      row[j] = Math.min(
        rows[i - 1][j] + 1,
        row[j - 1] + 1,
        rows[i - 1][j - 1] + Number(a[i - 1] !== b[j - 1]),
        isSwap ? rows[i - 2][j - 2] + 1 : Infinity,
      );
    }
    rows.push(row);
  }
  return rows[a.length][b.length];
}

/**
 * Rewrites an unambiguous spelling of a Kubernetes quantity: `1 Gi`, `1gi` and
 * `1GiB` become `1Gi`. `1GB` is only trimmed, because it can mean `1G` or `1Gi`.
 */
export function normalizeQuantity(text: string): string {
  const trimmed = text.trim();
  const [, amount, binary, decimal] =
    /^([\d.]{1,32})\s{0,32}(?:([kmgtpeKMGTPE])[iI][bB]?|([mkMGTPE]))$/.exec(
      trimmed,
    ) ?? [];
  if (!amount) return trimmed;
  return `${amount}${binary ? `${binary.toUpperCase()}i` : decimal}`;
}
