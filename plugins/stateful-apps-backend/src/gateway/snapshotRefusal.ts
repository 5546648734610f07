import { GatewayError } from '@stateful-apps/backstage-plugin-node';

/** An idle leader writes a barrier every 60 s, which ends the refusal. */
export const PEER_CHANGE_MS = 70_000;

/** The note of a step that waits for that barrier. */
export const PEER_CHANGE_NOTE =
  'Waiting for Consul, which takes no snapshot for up to a minute after its Raft peers change.';

/**
 * Whether Raft refuses a snapshot because its last entry changed the peers.
 * Consul has no error codes, but its API and its CLI both quote Raft's text.
 */
export function isPeerChangeRefusal(error: unknown): boolean {
  return (
    error instanceof GatewayError &&
    error.message.includes('wait until the configuration entry')
  );
}
