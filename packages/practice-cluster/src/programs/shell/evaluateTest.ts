/**
 * What `test` and `[` decide: files, empty and equal strings, numbers, and `!`
 * before any of them.
 */
export function evaluateTest(
  operands: readonly string[],
  kindOf: (path: string) => 'file' | 'directory' | undefined,
): boolean {
  if (operands[0] === '!') return !evaluateTest(operands.slice(1), kindOf);
  if (operands.length <= 1) return (operands[0] ?? '') !== '';
  if (operands.length === 3) return compare(operands);
  const [operator, operand] = operands;
  switch (operator) {
    case '-n':
      return operand !== '';
    case '-z':
      return operand === '';
    case '-e':
      return kindOf(operand) !== undefined;
    case '-f':
      return kindOf(operand) === 'file';
    case '-d':
      return kindOf(operand) === 'directory';
    default:
      return false;
  }
}

const NUMBERS: Readonly<
  Record<string, (one: number, other: number) => boolean>
> = {
  '-eq': (one, other) => one === other,
  '-ne': (one, other) => one !== other,
  '-lt': (one, other) => one < other,
  '-le': (one, other) => one <= other,
  '-gt': (one, other) => one > other,
  '-ge': (one, other) => one >= other,
};

function compare([left, operator, right]: readonly string[]): boolean {
  if (operator === '=' || operator === '==') return left === right;
  if (operator === '!=') return left !== right;
  if (!Object.hasOwn(NUMBERS, operator)) return false;
  return NUMBERS[operator](Number(left), Number(right));
}
