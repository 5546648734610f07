import { Document, isScalar, visit } from 'yaml';

/** These keys come first, in this order. The others keep their order. */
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
 * Conventional YAML: no anchors, no folded lines, and literal blocks for
 * multi-line text.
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
      // Parsers disagree on octal literals, so the familiar octal mode goes in
      // a comment.
      if (isScalar<number>(value))
        value.comment = ` 0${value.value.toString(8)}`;
    },
  });
  return document.toString({ blockQuote: 'literal', lineWidth: 0 });
}
