/** Options that have a value, by their short and long names. */
const WITH_VALUE: ReadonlyMap<string, string> = new Map([
  ['-b', 'branch'],
  ['--branch', 'branch'],
  ['--depth', 'depth'],
  ['-o', 'origin'],
  ['--origin', 'origin'],
]);

/** Options and operands of a subcommand; behind `--` there are operands only. */
export function readOptions(operands: readonly string[]): {
  values: Map<string, string>;
  rest: string[];
} {
  const values = new Map<string, string>();
  const rest: string[] = [];
  for (let at = 0; at < operands.length; at += 1) {
    const operand = operands[at];
    const [name, inline] = operand.split(/=(.*)/s);
    const valued = WITH_VALUE.get(name);
    if (operand === '--') {
      rest.push(...operands.slice(at + 1));
      break;
    } else if (valued) {
      values.set(valued, inline ?? operands[(at += 1)] ?? '');
    } else if (operand === '-q' || operand === '--quiet') {
      values.set('quiet', '');
    } else if (!operand.startsWith('-')) {
      rest.push(operand);
    }
  }
  return { values, rest };
}
