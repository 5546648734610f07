import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { Api } from '../backend/Api';
import { eventually } from '../settle';

/**
 * Waits until the plugin's API reports an app healthy. Returns the status
 * message.
 */
export function calledHealthy(
  api: Api,
  ref: AppRef,
  withinMs: number,
): Promise<string> {
  return eventually(withinMs, async () => {
    const { verdict } = await api.app(ref);
    if (verdict.state !== 'healthy') throw new Error(verdict.sentence);
    return verdict.sentence;
  });
}
