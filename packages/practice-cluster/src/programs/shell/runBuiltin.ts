import { resolvePath } from '../resolvePath';
import { evaluateTest } from './evaluateTest';
import { parametersOf, setParameters } from './parameters';
import { ShellState } from './ShellState';
import { ShellStreams } from './ShellStreams';

/** Runs a shell builtin. Returns undefined for any other command. */
export function runBuiltin(
  shell: ShellState,
  [name, ...operands]: string[],
  streams: ShellStreams,
): number | undefined {
  const test = (words: string[]) =>
    Number(!evaluateTest(words, shell.context.files, shell.workingDirectory));
  switch (name) {
    case ':':
    case 'true':
      return 0;
    case 'false':
      return 1;
    case 'cd':
      return changeDirectory(shell, operands[0] ?? '/root', streams);
    case 'export':
      for (const operand of operands) {
        const [variable, ...value] = operand.split('=');
        if (value.length > 0) shell.variables.set(variable, value.join('='));
      }
      return 0;
    case 'set':
      return setOptions(shell, operands);
    case 'exit':
      shell.exitCode = Number(operands[0] ?? shell.variables.get('?') ?? 0);
      return shell.exitCode;
    case 'return':
      shell.jump = name;
      return Number(operands[0] ?? shell.variables.get('?') ?? 0);
    case 'break':
    case 'continue':
      shell.jump = name;
      return 0;
    case 'shift':
      setParameters(
        shell.variables,
        parametersOf(shell.variables).slice(Number(operands[0] ?? 1)),
      );
      return 0;
    case 'read':
      return readLine(shell, operands.at(-1) ?? 'REPLY', streams);
    case 'command':
      return operands[0] === '-v'
        ? locate(shell, operands[1], streams)
        : undefined;
    case 'test':
      return test(operands);
    case '[':
      if (operands[operands.length - 1] !== ']') {
        streams.stderr('sh: missing ]\n');
        return 2;
      }
      return test(operands.slice(0, -1));
    default:
      return undefined;
  }
}

function setOptions(shell: ShellState, operands: string[]) {
  for (const operand of operands) {
    if (/^-[a-z]*e/.test(operand)) shell.stopAtFailure = true;
    if (/^-[a-z]*u/.test(operand)) shell.refuseUnset = true;
    if (operand === 'pipefail') shell.pipesFail = true;
  }
  return 0;
}

/** How far `read` has got in each input. Other commands still get all of it. */
const offsets = new WeakMap<Uint8Array, number>();

/** `read [-r] NAME` */
function readLine(shell: ShellState, name: string, { stdin }: ShellStreams) {
  const from = offsets.get(stdin) ?? 0;
  const end = stdin.indexOf(0x0a, from);
  const to = end < 0 ? stdin.length : end + 1;
  offsets.set(stdin, to);
  shell.variables.set(
    name,
    new TextDecoder().decode(stdin.subarray(from, to)).trim(),
  );
  return end < 0 ? 1 : 0;
}

/** `command -v NAME` */
function locate(shell: ShellState, name: string, streams: ShellStreams) {
  if (!shell.context.hasCommand(name)) return 1;
  streams.stdout(`/bin/${name}\n`);
  return 0;
}

function changeDirectory(shell: ShellState, to: string, streams: ShellStreams) {
  const path = resolvePath(shell.workingDirectory, to);
  if (shell.context.files.kind(path) !== 'directory') {
    streams.stderr(`sh: cd: can't cd to ${to}: No such file or directory\n`);
    return 2;
  }
  shell.workingDirectory = path;
  return 0;
}
