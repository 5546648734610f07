import { acceptLossCommand } from '../../acceptedLoss';
import { alarmingLosses, mayBeCopied } from '../../losses/findLosses';
import { describeLosses } from '../../losses/describeLosses';
import { newestOf } from '../../losses/openLoss';
import { AppCheck } from '../AppCheck';

/** The pods of an app are ready without its data too. */
export const checkVolumeLost: AppCheck = {
  modes: ['VolumeLost'],
  check({ context }) {
    const losses = alarmingLosses(context);
    if (losses.length === 0 || mayBeCopied(context)) return undefined;
    const { sentence, remedy, evidence, requests } = describeLosses(
      context,
      losses,
    );
    return {
      state: 'needs-person',
      reason: 'VolumeLost',
      ...(losses.every(it => it.claim) && { since: newestOf(losses) }),
      sentence: `Data is lost. ${sentence}`,
      next: {
        sentence: remedy,
        command: acceptLossCommand(context.set),
        ...(requests && { requests }),
      },
      evidence,
    };
  },
};
