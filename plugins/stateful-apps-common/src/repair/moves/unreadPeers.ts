import { AppInputs, RepairRun, ServerPin } from '../../model';
import { describePinChange } from '../transitions/pins';

/**
 * The servers in which a `peers.json` may lie that was not read: those that
 * were given one, and whose process is still the one of before. They would take
 * it for true at their next start, whenever that is. Where it was taken away
 * again, that is not written down.
 *
 * @param inputs - left out where the app is not seen: until the step is done,
 * any of them may be one.
 */
export function unreadPeers(
  { plan, steps }: RepairRun,
  inputs?: AppInputs,
): ServerPin[] {
  return plan.steps.flatMap(({ action }, index) => {
    const { startedAt, outcome } = steps[index];
    if (action?.type !== 'recover-peers' || !startedAt) return [];
    return action.servers.filter(server =>
      inputs ? !describePinChange(inputs, server, true) : outcome !== 'done',
    );
  });
}
