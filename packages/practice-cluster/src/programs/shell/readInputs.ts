import { ProcessContext } from '../Command';
import { resolvePath } from '../resolvePath';

/** The files that are named, `-` and none for standard input. Throws `FileError`. */
export function readInputs(
  { files, stdin, workingDirectory }: ProcessContext,
  names: readonly string[],
): Array<{ name: string; bytes: Uint8Array }> {
  return (names.length > 0 ? names : ['-']).map(name => ({
    name,
    bytes:
      name === '-' ? stdin : files.read(resolvePath(workingDirectory, name)),
  }));
}
