/** An error that occurs before a command can contact an agent. @public */
export class ClientError extends Error {}
