/**
 * Whether a Consul node has the name of an identity: by itself, or as the first
 * part of a DNS name, as servers have it that are called by their host's.
 *
 * @internal
 */
export function matchesNodeName(node: string, identity: string): boolean {
  return node === identity || node.startsWith(`${identity}.`);
}
