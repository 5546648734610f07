import { ServerDifference } from '../../../model';
import { ServerView } from '../ServerView.part';
import { listNames } from '../../listNames';
import { Comparison, DifferenceCheck } from '../../serverViews/Comparison';
import { isEmpty } from '../../serverViews/isEmpty';

const ordinals = (views: readonly ServerView[]) =>
  views.map(({ slot }) => slot.ordinal);
const serverNames = (views: readonly ServerView[]) =>
  listNames(views.map(({ slot }) => slot.name));

function groupByLeader({ views, nameAt }: Comparison) {
  const groups = new Map<string, ServerView[]>();
  for (const view of views) {
    const { leader } = view.probe;
    if (leader === undefined) continue;
    const name = leader && nameAt(leader);
    groups.set(name, [...(groups.get(name) ?? []), view]);
  }
  return groups;
}

/** Who leads, as the servers know it. Empty servers are told of by themselves. @internal */
export const findLeaderMismatch: DifferenceCheck = comparison => {
  const groups = groupByLeader(comparison);
  const unheard = (groups.get('') ?? []).filter(view => !isEmpty(view));
  groups.delete('');
  const found: ServerDifference[] = [];
  if (groups.size > 1) {
    const { reference } = comparison;
    found.push({
      reason: 'ViewsDisagree',
      servers: [...groups.values()]
        .filter(views => !reference || !views.includes(reference))
        .flatMap(ordinals),
      fields: ['leader'],
      sentence: `The servers name different leaders: ${[...groups]
        .map(([leader, views]) => `${leader} (by ${serverNames(views)})`)
        .join(', ')}.`,
      explanation:
        'For some seconds around an election this is usual. If it stays, there are groups of servers that do not reach each other.',
    });
  }
  if (groups.size > 0 && unheard.length > 0) {
    const [leader] = groups.size === 1 ? groups.keys() : [];
    const verb = unheard.length === 1 ? 'knows' : 'know';
    found.push({
      reason: 'LeaderUnheard',
      servers: ordinals(unheard),
      fields: ['leader'],
      sentence: `${serverNames(unheard)} ${verb} no leader${
        leader ? `; the others name ${leader}` : ''
      }.`,
      explanation:
        'The leader does not reach it: it has just started and is expected at its earlier address, or it is cut off.',
    });
  }
  return found;
};
