import { serverContainer } from '../context/serverContainer';
import { timeSince } from '../context/timeSince';
import { EXPECTED_DURATIONS } from '../expectedTimes';
import { AppCase } from '../checks/app/AppCheck';

/**
 * Whether a Consul has never had a leader, for all that is remembered: its
 * servers are still looking for each other.
 *
 * @internal
 */
export function isForming({ context, identities, consul }: AppCase): boolean {
  if (!consul || context.inputs.raft || consul.leader.entry) return false;
  if (consul.empty) return true;
  const isFirst = ({ view }: AppCase['identities'][number]) => !view.replaced;
  const hasJustStarted = context.slots.every(slot => {
    const { startedAt } = serverContainer(context, slot) ?? {};
    return (timeSince(context, startedAt) ?? 0) < EXPECTED_DURATIONS.forming;
  });
  return (
    identities.some(({ verdict }) => verdict.mode === 'Forming') ||
    (context.inputs.incarnations !== undefined &&
      hasJustStarted &&
      identities.every(isFirst))
  );
}
