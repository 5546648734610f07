/** An error that occurs before a command can contact an agent. */
export class ClientError extends Error {}
