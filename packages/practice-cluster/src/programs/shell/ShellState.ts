import { ProcessContext } from '../Command';
import { ShellStreams } from './ShellStreams';

/** The state of a shell that its builtins and redirections read and change. */
export interface ShellState {
  readonly context: ProcessContext;
  readonly variables: Map<string, string>;
  workingDirectory: string;
  /** Set by `exit`, which ends the script. */
  exitCode: number | undefined;
  /** Set by the builtin of that name, until its function or loop has taken it. */
  jump: 'return' | 'break' | 'continue' | undefined;
  /** Set by `set -e`: the first failure ends the script. */
  stopAtFailure: boolean;
  /** Set by `set -u`: an unset variable ends the script. */
  refuseUnset: boolean;
  /** Set by `set -o pipefail`: a pipe fails if any of its commands fails. */
  pipesFail: boolean;
  substitute(
    script: string,
    streams: ShellStreams,
    done: (output: string) => void,
  ): void;
}
