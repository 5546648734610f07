import { acceptLossCommand } from '../../acceptedLoss';
import { alarmingLosses, mayBeCopied } from '../../losses/findLosses';
import { describeLosses } from '../../losses/describeLosses';
import { knownLosses, newestOf, openLossOf } from '../../losses/openLoss';
import { AppCheck } from '../AppCheck';

/** The pods of an app are ready without its data too. */
export const checkVolumeLost: AppCheck = {
  modes: ['VolumeLost'],
  check({ context }) {
    const losses = knownLosses(alarmingLosses(context));
    if (losses.length === 0 || mayBeCopied(context)) return undefined;
    const { sentence, remedy, evidence, requests } = describeLosses(
      context,
      losses,
    );
    return {
      state: 'needs-person',
      reason: 'VolumeLost',
      ...(losses.every(it => !it.isGone) && { since: newestOf(losses) }),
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

/** Nothing shows what is on a volume that somebody else has filled or chosen. */
export const checkVolumeUnconfirmed: AppCheck = {
  modes: ['VolumeUnconfirmed'],
  check({ context }) {
    const { at, question } = openLossOf(context) ?? {};
    if (!question) return undefined;
    const asked = alarmingLosses(context).filter(it => it.question);
    return {
      state: 'unknown',
      reason: 'VolumeUnconfirmed',
      since: at,
      sentence: question.text,
      next: {
        sentence:
          'Check the data, and confirm whether it is there. Going back to the earlier volume, path or node answers it too.',
        command: question.yes,
      },
      evidence: describeLosses(context, asked).evidence,
    };
  },
};
