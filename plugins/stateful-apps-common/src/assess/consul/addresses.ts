/** `host:port`, with brackets around an IPv6 host: `10.244.1.7:8300`, `[fd00::7]:8300`. */
const HOST_AND_PORT = /^(?:\[([^\]]+)\]|([^:]+)):\d+$/;

/**
 * The host of an address with a port, in the form in which gossip and pods
 * give theirs: an IPv6 host without brackets.
 *
 * @returns `undefined` for what is no such address.
 * @internal
 */
export function hostOf(address: string): string | undefined {
  const [, bracketed, plain] = HOST_AND_PORT.exec(address) ?? [];
  return bracketed ?? plain;
}
