import { DrainOrderView } from '@stateful-apps/backstage-plugin-common';
import { outcomeAppearance } from './outcomeLook';
import { Translate } from '../translations/Translate';
import { visibleSentence } from './visibleSentence';
import { visibleText } from '../model/text';

/** The nodes to drain, the first one first. */
export function drainRows(
  { nodes }: DrainOrderView,
  t: Translate,
): Array<{ key: string; cells: string[] }> {
  return nodes.map(({ node, zone, identities, leads, forecast }, index) => {
    const { word } = outcomeAppearance(forecast.outcome, t);
    const place = zone ? `, ${t('whatIf.drain.zone', { zone })}` : '';
    const leader = leads ? ` (${t('whatIf.drain.leads')})` : '';
    return {
      key: node,
      cells: [
        String(index + 1),
        visibleText(`${node}${place}`),
        visibleText(`${identities.join(', ')}${leader}`),
        visibleSentence(`${word}. ${forecast.sentence}`),
      ],
    };
  });
}
