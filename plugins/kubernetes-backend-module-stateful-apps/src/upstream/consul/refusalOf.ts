import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { truncateMessage } from '../cutWords';
import { readBody } from '../../apiServer/body';
import { ConsulResponse } from './ConsulApi';

const MAX_ERROR_BYTES = 64 * 1024;

/** An answer that is no success, as a command that has failed would say it. */
export async function toFailedResult(
  response: ConsulResponse,
): Promise<ContainerResult> {
  const words = truncateMessage(
    (await readBody(response, MAX_ERROR_BYTES)).toString(),
  );
  return {
    exitCode: 1,
    stdout: '',
    stderr: words ?? `Status ${response.statusCode}`,
  };
}
