import { SetupStatus, SetupView } from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../model/appearance';
import { Translate } from '../../translations/Translate';

/** The tone of each status, worst first. */
export const SETUP_TONES: Record<SetupStatus, Tone> = {
  failed: 'bad',
  'not-tested': 'unknown',
  warning: 'warn',
  passed: 'good',
  skipped: 'quiet',
};

/** How many checks have each status, as one line. */
export function tallyText(view: SetupView, t: Translate): string {
  const all = [view, ...view.clusters].flatMap(({ checks }) => checks);
  return (Object.keys(SETUP_TONES) as SetupStatus[])
    .flatMap(status => {
      const { length } = all.filter(check => check.status === status);
      if (length === 0) return [];
      const word = t(`setup.status.${status}`);
      return t('setup.tally', { status: word, value: String(length) });
    })
    .join(' · ');
}
