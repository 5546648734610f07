import { FailureMode, ForecastBlocker, ForecastOutcome } from '../../model';
import { Simulation } from '../simulation/Simulation';

const WAITING: Partial<Record<ForecastBlocker['reason'], FailureMode>> = {
  AntiAffinity: 'PendingByAntiAffinity',
  NoNode: 'Unschedulable',
  // Its pod is deleted some minutes later, and nobody can say that it ended.
  NodeLost: 'TerminatingStuck',
  PinnedVolume: 'VolumeUnavailable',
};

/** The verdict that the assessment would then give; `undefined` where it hangs on more than is forecast. @internal */
export function predictVerdict(
  { isConsul, replicas, waiting, pods, set }: Simulation,
  outcome: ForecastOutcome,
): FailureMode | undefined {
  switch (outcome) {
    case 'continues':
    case 'interrupted':
      return 'Healthy';
    case 'reduced': {
      if (replicas === 0) return 'ScaledToZero';
      const [blocker] = waiting.values();
      return blocker ? WAITING[blocker.reason] : 'Healthy';
    }
    case 'quorum-lost':
      return 'QuorumLost';
    case 'data-lost': {
      const expected = set.app.bootstrapExpect ?? replicas;
      return isConsul && pods.size >= expected && replicas > 0
        ? 'RecreatedEmpty'
        : undefined;
    }
    default:
      return undefined;
  }
}
