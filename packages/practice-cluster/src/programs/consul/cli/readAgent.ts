import { ProcessContext } from '../../Command';
import { callAgent } from './callAgent';
import { ClientSettings } from './ClientSettings';

/**
 * Reads JSON from the agent; anything but 200 ends the command with the agent's
 * error.
 */
export function readAgent(
  context: ProcessContext,
  settings: ClientSettings,
  path: string,
  failure: string,
  use: (value: any) => void,
): void {
  callAgent(
    context,
    settings,
    { method: 'GET', path, failure },
    ({ status, text }) => {
      if (status === 200) {
        use(JSON.parse(text));
        return;
      }
      context.stderr(
        `${failure}: Unexpected response code: ${status} (${text.trim()})\n`,
      );
      context.exit(1);
    },
  );
}
