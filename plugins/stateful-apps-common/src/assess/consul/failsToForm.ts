import { AssessContext } from '../context/AssessContext';
import { serverContainer } from '../context/serverContainer';
import { timeSince } from '../context/timeSince';
import { THRESHOLDS } from '../thresholds';
import { ConsulFinding } from './assessConsul';

/**
 * Whether empty servers do not come to form a cluster, though as many of them
 * have run for minutes as wait for each other. Where one is missing or has just
 * started, the others wait for it.
 *
 * @internal
 */
export function failsToForm(
  context: AssessContext,
  { views, empty }: ConsulFinding,
): boolean {
  if (!empty) return false;
  const { replicas, app } = context.set;
  const ages = views
    .map(({ slot }) => {
      const { startedAt } = serverContainer(context, slot) ?? {};
      return timeSince(context, startedAt) ?? 0;
    })
    .sort((a, b) => b - a);
  const last = ages[(app.bootstrapExpect ?? replicas) - 1] ?? 0;
  return last > THRESHOLDS.notInRaft;
}
