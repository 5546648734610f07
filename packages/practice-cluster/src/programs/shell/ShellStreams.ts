import { Output } from '../Output';

/** Where a command's input comes from and its output goes. */
export interface ShellStreams {
  stdin: Uint8Array;
  stdout(output: Output): void;
  stderr(output: Output): void;
}
