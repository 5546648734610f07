/** What the shell cannot read. */
export class ShellSyntaxError extends Error {}
