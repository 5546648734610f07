import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { truncateMessage } from './cutWords';

/** Throws `invalid`, in the command's own words, unless it ended well. */
export function requireSuccess({ exitCode, stderr }: ContainerResult): void {
  if (exitCode === 0) return;
  throw new GatewayError(
    'invalid',
    truncateMessage(stderr) ?? `The command ended with exit code ${exitCode}.`,
  );
}
