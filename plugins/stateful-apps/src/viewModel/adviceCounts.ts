import { AppView } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';

/** How much is advised; what advice is, where it was not counted. */
export function adviceCounts({ advice }: AppView, t: Translate): string {
  if (!advice) return t('advice.description');
  const { high, medium, low } = advice;
  return t('advice.counts', {
    high: String(high),
    medium: String(medium),
    low: String(low),
  });
}
