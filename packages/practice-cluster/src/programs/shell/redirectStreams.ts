import { Output } from '../Output';
import { resolvePath } from '../resolvePath';
import { Redirect } from './ScriptNode';
import { ShellState } from './ShellState';
import { ShellStreams } from './ShellStreams';

const NOWHERE = '/dev/null';

/** A command's streams after its redirections, one after the other. Throws `FileError`. */
export function redirectStreams(
  shell: ShellState,
  redirects: readonly Redirect[],
  targets: readonly string[],
  streams: ShellStreams,
): ShellStreams {
  const { files } = shell.context;
  let { stdin } = streams;
  const outputs = new Map([
    [1, (output: Output) => streams.stdout(output)],
    [2, (output: Output) => streams.stderr(output)],
  ]);
  for (const [index, { operator, stream }] of redirects.entries()) {
    const target = targets[index];
    const path = resolvePath(shell.workingDirectory, target);
    if (operator === '<<') {
      stdin = new TextEncoder().encode(target);
    } else if (operator === '<') {
      // A view of its own, because `read` keeps its place by the view.
      stdin =
        target === NOWHERE ? new Uint8Array() : files.read(path).subarray();
    } else if (operator === '>&') {
      outputs.set(stream, outputs.get(Number(target)) ?? (() => {}));
    } else if (target === NOWHERE) {
      outputs.set(stream, () => {});
    } else {
      if (operator === '>') files.write(path, '');
      else files.append(path, '');
      outputs.set(stream, output => files.append(path, output));
    }
  }
  return {
    stdin,
    stdout: output => outputs.get(1)?.(output),
    stderr: output => outputs.get(2)?.(output),
  };
}
