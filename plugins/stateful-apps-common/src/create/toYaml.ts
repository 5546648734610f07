import { Document, isScalar, visit } from 'yaml';

/** Keys that a person writes first, in this order; the others follow as they are. */
const FIRST = ['apiVersion', 'kind', 'metadata'];

function inOrder(object: object): object {
  const entries = Object.entries(object);
  const first = FIRST.flatMap(key => entries.filter(([name]) => name === key));
  return Object.fromEntries([
    ...first,
    ...entries.filter(([name]) => !FIRST.includes(name)),
  ]);
}

/**
 * An object as YAML, the way a person writes it: no anchors, no folded lines,
 * texts of several lines as they are.
 *
 * @internal
 */
export function toYaml(object: object): string {
  const document = new Document(inOrder(object), {
    aliasDuplicateObjects: false,
    // kubectl reads `no` as false, and 2024_01 as a number.
    compat: 'yaml-1.1',
  });
  visit(document, {
    Pair: (_, { key, value }) => {
      if (!isScalar(key) || key.value !== 'defaultMode') return;
      // Parsers disagree on octal numbers, and people think of modes in no other.
      if (isScalar<number>(value))
        value.comment = ` 0${value.value.toString(8)}`;
    },
  });
  return document.toString({ blockQuote: 'literal', lineWidth: 0 });
}
