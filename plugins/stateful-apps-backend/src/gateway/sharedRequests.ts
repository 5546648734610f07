import {
  AccessAttributes,
  ContainerResult,
} from '@stateful-apps/backstage-plugin-node';
import { malformedResponseError } from './errors';
import { GatewayConnection, withTimeout } from './GatewayConnection';

/** How a command ended, as the gateway says; throws `malformed`. */
export function parseContainerResult({
  exitCode,
  stdout,
  stderr,
}: Record<string, unknown>): ContainerResult {
  if (
    typeof exitCode !== 'number' ||
    typeof stdout !== 'string' ||
    typeof stderr !== 'string'
  ) {
    throw malformedResponseError('returned no command result');
  }
  return { exitCode, stdout, stderr };
}

/** The gateway's own limit is below. */
const TIMEOUT_MS = 75_000;

const MAX_BYTES = 64 * 1024;

/** @param path - below which the gateway answers for one of its credentials. */
export async function reviewAccess(
  connection: GatewayConnection,
  path: readonly string[],
  attributes: AccessAttributes,
  options?: { signal?: AbortSignal },
): Promise<{ allowed: boolean; reason?: string }> {
  const { allowed, reason } = await connection.requestObject(
    {
      method: 'POST',
      path: [...path, 'access-reviews'],
      body: attributes,
      signal: withTimeout(options?.signal, TIMEOUT_MS),
    },
    MAX_BYTES,
  );
  if (typeof allowed !== 'boolean')
    throw malformedResponseError('returned no access review');
  return { allowed, ...(typeof reason === 'string' && reason && { reason }) };
}
