import { GatewayError } from '@stateful-apps/backstage-plugin-node';

/** An answer of the gateway that is not what the protocol says. */
export function malformedResponseError(what: string): GatewayError {
  return new GatewayError(
    'malformed',
    `The gateway ${what}; check that it runs the same version as this backend.`,
  );
}
