import { ProcessContext } from '../../Command';
import { AgentCall, callAgent } from './callAgent';
import { ClientSettings } from './ClientSettings';
import { fail } from './fail';
import { unexpected } from './unexpected';

/**
 * Sends a write request to an agent, and prints the success message or the
 * error.
 */
export function change(
  context: ProcessContext,
  settings: ClientSettings,
  call: AgentCall,
  done: string,
): void {
  callAgent(context, settings, call, answer => {
    if (answer.status !== 200) {
      fail(context, unexpected(call.failure, answer));
      return;
    }
    context.stdout(done);
    context.exit(0);
  });
}
