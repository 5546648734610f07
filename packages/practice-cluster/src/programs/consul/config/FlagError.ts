/** A flag that the command line does not know or cannot read. */
export class FlagError extends Error {}
