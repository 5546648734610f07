import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { ConsulApi, DONE, sendChange } from './api';

/**
 * Destroys sessions, which frees their locks. Consul accepts a session that
 * does not exist. An ID lets anyone release the session's locks, so no error has one.
 */
export async function destroySessions(
  api: ConsulApi,
  ids: readonly string[],
): Promise<ContainerResult> {
  for (const id of ids) {
    const hideId = (text: string) => text.replaceAll(id, '<session>');
    const result = await sendChange(api, {
      method: 'PUT',
      path: ['session', 'destroy', id],
    }).catch(error => {
      error.message = hideId(error.message);
      throw error;
    });
    if (result.exitCode !== 0) {
      return { ...result, stderr: hideId(result.stderr) };
    }
  }
  return DONE;
}
