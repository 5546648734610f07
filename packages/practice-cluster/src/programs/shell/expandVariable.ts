/**
 * The value of `$NAME`, `${NAME}`, `${NAME:-default}`, `${NAME:+other}`, `${NAME##pattern}`,
 * `${NAME#pattern}`, `${NAME%%pattern}` and `${NAME%pattern}`, where a pattern
 * may hold `*`.
 */
export function expandVariable(
  expression: string,
  variables: ReadonlyMap<string, string>,
): string {
  const match =
    /^([A-Za-z_][A-Za-z0-9_]*|[?$#*0-9])(?:(:-|-|:\+|\+|##|#|%%|%)([\s\S]*))?$/.exec(
      expression,
    );
  if (!match) return '';
  const [, name, operator, operand = ''] = match;
  const value = variables.get(name);
  switch (operator) {
    case ':-':
      return value || operand;
    case '-':
      return value ?? operand;
    case ':+':
      return value ? operand : '';
    case '+':
      return value === undefined ? '' : operand;
    case '##':
    case '#':
      return cutStart(value ?? '', operand, operator === '##');
    case '%%':
    case '%':
      return cutEnd(value ?? '', operand, operator === '%%');
    default:
      return value ?? '';
  }
}

/** Whether nothing was ever assigned and the expression gives no other value. */
export function isUnset(
  expression: string,
  variables: ReadonlyMap<string, string>,
): boolean {
  const [, name, operator] =
    /^([A-Za-z_]\w*|[?$#*0-9])(:?[-+])?/.exec(expression) ?? [];
  return name !== undefined && operator === undefined && !variables.has(name);
}

function cutStart(value: string, pattern: string, longest: boolean): string {
  const fits = asRegExp(pattern);
  const cuts = Array.from({ length: value.length + 1 }, (_, length) => length);
  if (longest) cuts.reverse();
  const cut = cuts.find(length => fits.test(value.slice(0, length)));
  return value.slice(cut ?? 0);
}

function cutEnd(value: string, pattern: string, longest: boolean): string {
  const fits = asRegExp(pattern);
  const cuts = Array.from({ length: value.length + 1 }, (_, length) => length);
  if (!longest) cuts.reverse();
  const cut = cuts.find(length => fits.test(value.slice(length)));
  return value.slice(0, cut ?? value.length);
}

function asRegExp(pattern: string): RegExp {
  const escaped = pattern
    .split('*')
    .map(part => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'))
    .join('[\\s\\S]*');
  return new RegExp(`^${escaped}$`);
}
