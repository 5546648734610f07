/**
 * A configuration error that prevents startup, with Consul's message.
 *
 * @public
 */
export class AgentConfigError extends Error {}
