import { ConsulProbe } from '../../common';
import { IdentitySlot } from '../context';

/** `host:port`, with brackets around an IPv6 host: `10.244.1.7:8300`, `[fd00::7]:8300`. */
const HOST_AND_PORT = /^(?:\[([^\]]+)\]|([^:]+)):\d+$/;

/**
 * The host of a `host:port` address, in the form that gossip and pods use: IPv6
 * without brackets.
 *
 * @returns `undefined` for any other string.
 */
export function hostOf(address: string): string | undefined {
  const [, bracketed, plain] = HOST_AND_PORT.exec(address) ?? [];
  return bracketed ?? plain;
}

/** The host by which the other servers reach a server: its pod's IP, or that of a node or Service. */
export function advertisedHost({
  slot,
  probe,
}: {
  slot: IdentitySlot;
  probe: ConsulProbe;
}): string | undefined {
  const { address, nodeId, members } = probe;
  return (
    address ??
    members?.find(member => nodeId && member.nodeId === nodeId)?.address ??
    slot.pod?.podIP
  );
}

/**
 * Whether a Consul node is named after a replica, exactly or as the first label
 * of a DNS name (servers named after their host).
 */
export function matchesNodeName(node: string, identity: string): boolean {
  return node === identity || node.startsWith(`${identity}.`);
}
