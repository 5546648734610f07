const MAX_DEPTH = 8;
const MAX_KEY_LENGTH = 64;
const PUNCTUATION = '{}[]=:,';
const BLANKS = ' \t\r\n';

interface Token {
  text: string;
  isPunctuation?: true;
}

function indexAfter(text: string, end: string, from: number): number {
  const index = text.indexOf(end, from);
  return index < 0 ? text.length : index + end.length;
}

function* tokenize(text: string): Generator<Token> {
  let index = 0;
  while (index < text.length) {
    const start = index;
    const character = text[index];
    index += 1;
    if (BLANKS.includes(character)) continue;
    if (character === '#' || text.startsWith('//', start)) {
      index = indexAfter(text, '\n', index);
    } else if (text.startsWith('/*', start)) {
      index = indexAfter(text, '*/', start + 2);
    } else if (PUNCTUATION.includes(character)) {
      yield { text: character, isPunctuation: true };
    } else if (character === '"') {
      while (index < text.length && text[index] !== '"') {
        index += text[index] === '\\' ? 2 : 1;
      }
      yield { text: text.slice(start + 1, index) };
      index += 1;
    } else {
      const ends = `${BLANKS}${PUNCTUATION}"#`;
      while (index < text.length && !ends.includes(text[index])) index += 1;
      yield { text: text.slice(start, index) };
    }
  }
}

function scan(text: string, values: Map<string, string>): void {
  const blocks: string[] = [];
  let key = '';
  let isAssigned = false;
  for (const token of tokenize(text)) {
    if (token.isPunctuation) {
      if (token.text === '{') blocks.push(key);
      if (token.text === '}') blocks.pop();
      if (token.text === '{' || token.text === '}') key = '';
      isAssigned = token.text === '=' || token.text === ':';
    } else if (isAssigned) {
      if (blocks.length <= MAX_DEPTH) {
        values.set([...blocks, key].filter(Boolean).join('.'), token.text);
      }
      isAssigned = false;
    } else {
      key = token.text.slice(0, MAX_KEY_LENGTH);
    }
  }
}

/**
 * The scalar values of `-hcl` fragments by dotted path, such as `acl.enabled`.
 * A later value overrides an earlier one, as in Consul. Lists are skipped.
 * Takes linear time and accepts any text, because manifests are untrusted.
 */
export function readHcl(
  fragments: readonly string[],
): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const fragment of fragments) scan(fragment, values);
  return values;
}

/** A boolean value; `undefined` if it is not set. */
export function hclFlag(
  hcl: ReadonlyMap<string, string>,
  path: string,
): boolean | undefined {
  const value = hcl.get(path);
  return value === 'true' || value === 'false' ? value === 'true' : undefined;
}

/** Whether ACLs are enabled. The legacy `acl_datacenter` enables them too. */
export function aclInHcl(
  hcl: ReadonlyMap<string, string>,
): boolean | undefined {
  const isLegacy = Boolean(hcl.get('acl_datacenter'));
  return hclFlag(hcl, 'acl.enabled') ?? (isLegacy || undefined);
}
