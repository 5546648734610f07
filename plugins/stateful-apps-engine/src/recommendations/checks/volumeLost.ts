import { acceptLossCommand } from '../../status/acceptedLoss';
import { knownLosses } from '../../status/losses/openLoss';
import { findLosses } from '../../status/losses/findLosses';
import { describeLosses } from '../../status/losses/describeLosses';
import { AdviceCheck } from '../AdviceCheck';

/** A replica's PVC is gone or was replaced by an empty one, which its pod's readiness does not show. */
export const volumeLost: AdviceCheck = {
  reason: 'VolumeLost',
  check({ context, set }) {
    const losses = knownLosses(findLosses(context));
    if (losses.length === 0) return undefined;
    return {
      severity: 'high',
      risk: 'The app can be ready without its earlier data. What clients write to the empty volume is not merged by a later restore.',
      commands: [acceptLossCommand(set)],
      where: "In the app's volumes. Its manifest does not change.",
      ...describeLosses(context, losses),
    };
  },
};
