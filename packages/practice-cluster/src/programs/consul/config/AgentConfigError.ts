/** A configuration error that prevents startup, with Consul's message. */
export class AgentConfigError extends Error {}
