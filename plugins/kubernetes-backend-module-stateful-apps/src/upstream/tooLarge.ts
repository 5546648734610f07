import { GatewayError } from '@stateful-apps/backstage-plugin-node';

/** What becomes of an answer with more than `maxBytes`. */
export function tooLargeError(maxBytes: number): GatewayError {
  return new GatewayError(
    'too-large',
    `The answer has more than ${maxBytes} bytes.`,
  );
}
