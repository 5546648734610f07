import { GossipSight } from '../../../model';
import { ServerView } from '../ServerView.part';
import { listNames } from '../../listNames';
import { DifferenceCheck } from '../../serverViews/Comparison';

type Status = GossipSight['status'];

/** What some servers see, as a clause. */
function clause(by: readonly ServerView[], who: string, status: Status) {
  const names = listNames(by.map(({ slot }) => slot.name));
  const isOne = by.length === 1;
  if (status === 'absent') {
    return `${names} ${isOne ? 'does' : 'do'} not know ${who}`;
  }
  const state = status === 'unknown' ? 'in an unknown state' : status;
  return `${names} ${isOne ? 'sees' : 'see'} ${who} ${state}`;
}

/** Those who say something else than most do; all where no word is said most. */
function standOut(groups: ReadonlyMap<string, ServerView[]>): ServerView[] {
  const bySize = [...groups.values()].sort((a, b) => b.length - a.length);
  const isDraw = bySize[0].length === bySize[1].length;
  return bySize.slice(isDraw ? 0 : 1).flat();
}

/** Members that are alive to some servers and not to others. @internal */
export const findGossipMismatch: DifferenceCheck = ({ views, sights }) =>
  sights.members.flatMap((member, column) => {
    const groups = new Map<Status, ServerView[]>();
    for (const view of views) {
      const sight = sights.byServer.get(view.slot.ordinal)?.[column];
      if (!sight || sight.address) continue;
      groups.set(sight.status, [...(groups.get(sight.status) ?? []), view]);
    }
    if (groups.size < 2) return [];
    const clauses = [...groups].map(([status, by], index) =>
      clause(by, index === 0 ? member : 'it', status),
    );
    return [
      {
        reason: 'SeenDifferently',
        servers: standOut(groups).map(({ slot }) => slot.ordinal),
        fields: ['members'],
        member,
        sentence: `${clauses.join('; ')}.`,
        explanation: groups.has('leaving')
          ? 'Who leaves is gone within seconds. One that was killed and came back at once may be leaving to some for good: that matters only where the leader says so.'
          : 'Gossip reaches all servers within seconds. If the difference stays, some of them do not reach each other.',
      },
    ];
  });
