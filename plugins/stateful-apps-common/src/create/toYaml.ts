import { Document, isScalar, Scalar, visit } from 'yaml';

/** These keys come first, in this order. The others keep their order. */
const FIRST = ['apiVersion', 'kind', 'metadata'];

/** Kubernetes parses YAML 1.1, in which these are line breaks or invalid unless escaped. */
const NEEDS_ESCAPE = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

/**
 * Escapes the characters that the YAML parser of Kubernetes would misread.
 *
 * @param text - JSON, or YAML that has such characters only in double quotes.
 */
export function escapeForYaml(text: string): string {
  return text.replace(
    NEEDS_ESCAPE,
    it => `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function inOrder(object: object): object {
  if (Array.isArray(object)) return object;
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
 */
export function toYaml(object: object): string {
  const document = new Document(inOrder(object), {
    aliasDuplicateObjects: false,
    // kubectl reads `no` as false, and 2024_01 as a number.
    compat: 'yaml-1.1',
  });
  visit(document, {
    Scalar: (_, node) => {
      if (String(node.value).match(NEEDS_ESCAPE))
        node.type = Scalar.QUOTE_DOUBLE;
    },
    Pair: (_, { key, value }) => {
      if (!isScalar(key) || key.value !== 'defaultMode') return;
      // Parsers disagree on octal literals, so the familiar octal mode goes in
      // a comment.
      if (isScalar<number>(value))
        value.comment = ` 0${value.value.toString(8)}`;
    },
  });
  return escapeForYaml(
    document.toString({
      blockQuote: 'literal',
      doubleQuotedAsJSON: true,
      lineWidth: 0,
    }),
  );
}
