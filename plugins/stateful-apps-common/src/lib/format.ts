/** As many names as fit into a sentence. */
const SHOWN = 3;

/** `a, b`, or `a, b, c and 4 more`. @internal */
export function listFirst(names: readonly string[]): string {
  const more = names.length - SHOWN;
  const first = names.slice(0, SHOWN).join(', ');
  return more > 0 ? `${first} and ${more} more` : first;
}
