import { AppInputs, RepairRun } from '../../common';
import { firstAliveServer } from '../../status/consul/leave';

/**
 * Detects an excluded server that responds, or is alive in gossip, after the
 * point of no return. Its log has diverged from the current log.
 */
export function whoReturned(
  { plan, steps }: RepairRun,
  { probes }: AppInputs,
): string | undefined {
  const leftOut = new Set(plan.leftOut);
  const point = plan.steps.findIndex(it => it.isPointOfNoReturn);
  const since = Date.parse(steps[point]?.startedAt ?? '');
  for (const probe of probes.values()) {
    if (probe.kind !== 'consul' || !(Date.parse(probe.at) >= since)) continue;
    const nodeId = firstAliveServer(leftOut, probe);
    if (nodeId) {
      return `An excluded server has returned (node ID ${nodeId}). Stop it and delete its data immediately, or the Raft logs will diverge.`;
    }
  }
  return undefined;
}
