import { ProcessContext } from '../Command';
import { Output } from '../Output';

/** What a command wrote, with its exit code where that is not 0. */
export type AppletAnswer = Output | { code: number; output: Output };

/** A command that reads or changes files and ends at once. Throws `FileError`. */
export type Applet = (
  context: ProcessContext,
  operands: string[],
) => AppletAnswer;
