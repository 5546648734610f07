import { ProcessContext } from '../Command';

/** The state of a shell that its builtins and redirections read and change. */
export interface ShellState {
  readonly context: ProcessContext;
  readonly variables: Map<string, string>;
  workingDirectory: string;
  /** Set by `exit`, which ends the script. */
  exitCode: number | undefined;
  /** Set by `set -e`: the first failure ends the script. */
  stopAtFailure: boolean;
  /** Set by `set -u`: an unset variable ends the script. */
  refuseUnset: boolean;
  /** Set by `set -o pipefail`: a pipe fails if any of its commands fails. */
  pipesFail: boolean;
}
