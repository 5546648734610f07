/** Why addresses to join could not be found. */
export class DiscoveryError extends Error {}
