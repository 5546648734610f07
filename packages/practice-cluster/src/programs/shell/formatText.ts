const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  '\\': '\\',
};

/** What `printf FORMAT [ARGUMENT...]` prints; the format is used again while arguments are left. */
export function formatText([
  format = '',
  ...values
]: readonly string[]): string {
  const rest = [...values];
  let text = '';
  do {
    const before = rest.length;
    text += format.replace(/\\(.)|%([sd%])/g, (_, escaped, directive) => {
      if (escaped !== undefined) return ESCAPES[escaped] ?? `\\${escaped}`;
      if (directive === '%') return '%';
      const value = rest.shift() ?? '';
      return directive === 'd' ? String(Math.trunc(Number(value))) : value;
    });
    if (rest.length === before) break;
  } while (rest.length > 0);
  return text;
}
