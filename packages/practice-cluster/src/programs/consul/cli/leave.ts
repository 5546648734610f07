import { ProcessContext } from '../../Command';
import { callAgent } from './callAgent';
import { ClientSettings } from './ClientSettings';

/** `consul leave`: returns when the agent has left. */
export function leave(
  context: ProcessContext,
  _: readonly string[],
  settings: ClientSettings,
) {
  callAgent(
    context,
    settings,
    { method: 'PUT', path: '/v1/agent/leave', failure: 'Error leaving' },
    ({ status, text }) => {
      if (status === 200) context.stdout('Graceful leave complete\n');
      else {
        context.stderr(
          `Error leaving: Unexpected response code: ${status} (${text.trim()})\n`,
        );
      }
      context.exit(status === 200 ? 0 : 1);
    },
  );
}
