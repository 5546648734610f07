import { ContainerFiles } from '../ContainerFiles';
import { resolvePath } from '../resolvePath';

/**
 * What `test` and `[` decide: files, empty and equal strings, numbers, and `!`
 * before any of them.
 */
export function evaluateTest(
  operands: readonly string[],
  files: ContainerFiles,
  directory: string,
): boolean {
  if (operands[0] === '!')
    return !evaluateTest(operands.slice(1), files, directory);
  if (operands.length <= 1) return (operands[0] ?? '') !== '';
  if (operands.length === 3) return compare(operands);
  const [operator, operand] = operands;
  const path = resolvePath(directory, operand);
  const kind = files.kind(path);
  switch (operator) {
    case '-n':
      return operand !== '';
    case '-z':
      return operand === '';
    case '-e':
      return kind !== undefined;
    case '-f':
      return kind === 'file';
    case '-s':
      return kind === 'file' ? files.read(path).length > 0 : kind !== undefined;
    case '-d':
      return kind === 'directory';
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
