import { ProcessContext } from '../../Command';

/** Prints an error and exits with code 1. */
export function fail(context: ProcessContext, message: string): void {
  context.stderr(`${message}\n`);
  context.clock.after(1, () => context.exit(1));
}
