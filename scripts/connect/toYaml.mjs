/** Text that is safe without quotes. A `${VARIABLE}` is, outside of brackets. */
const PLAIN = /^([a-z/][\w./:-]*(?<!:)|\$\{\w+\})$/i;

/** Words that YAML 1.1, which kubectl reads, does not take as text. */
const KEYWORD = /^(y|n|yes|no|on|off|true|false|null)$/i;

function scalar(value) {
  if (typeof value !== 'string') return JSON.stringify(value);
  if (PLAIN.test(value) && !KEYWORD.test(value)) return value;
  return /^[ -&(-~]*$/.test(value) ? `'${value}'` : JSON.stringify(value);
}

const isNested = value =>
  typeof value === 'object' && value !== null && entriesOf(value).length > 0;

const entriesOf = value =>
  Object.entries(value).filter(([, child]) => child !== undefined);

const indent = line => `  ${line}`;

function linesOf(value) {
  if (!isNested(value)) return [scalar(value)];
  if (Array.isArray(value)) {
    return value.flatMap(item => {
      const [first, ...rest] = linesOf(item);
      return [`- ${first}`, ...rest.map(indent)];
    });
  }
  return entriesOf(value).flatMap(([key, child]) =>
    isNested(child)
      ? [`${scalar(key)}:`, ...linesOf(child).map(indent)]
      : [`${scalar(key)}: ${scalar(child)}`],
  );
}

/** JSON data as a YAML document. Undefined properties are omitted. */
export const toYaml = value => `${linesOf(value).join('\n')}\n`;

/** Text as YAML comments. */
export const toComment = text =>
  `${text.replace(/^/gm, '# ').replace(/ +$/gm, '')}\n`;
