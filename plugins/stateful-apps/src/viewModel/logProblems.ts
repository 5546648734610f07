import { LogSourceView } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';
import { visibleText } from '../model/text';

const MOST_NAMES = 5;

/** One sentence for each reason why logs cannot be read, with the containers concerned. */
export function logProblems(
  sources: readonly LogSourceView[],
  t: Translate,
): string[] {
  const byMessage = new Map<string, string[]>();
  for (const { pod, container, message } of sources) {
    if (!message) continue;
    const names = byMessage.get(message) ?? [];
    byMessage.set(message, [...names, `${pod} (${container})`]);
  }
  return [...byMessage].map(([message, names]) => {
    const shown = names.slice(0, MOST_NAMES).join(', ');
    const rest = names.length > MOST_NAMES ? ', …' : '';
    return t('logs.unreadable', {
      names: visibleText(`${shown}${rest}`),
      message: visibleText(message),
    });
  });
}
