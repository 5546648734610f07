import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { malformedResponseError } from './malformedAnswer';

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
    throw malformedResponseError('does not say how the command ended');
  }
  return { exitCode, stdout, stderr };
}
