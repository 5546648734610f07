import { toServerView } from '../consul/serverView';
import { buildRoster } from '../consul/roster';
import { raftConfiguration } from '../consul/raftConfiguration';
import { ServerView } from '../consul/ServerView.part';
import { AssessContext } from '../context/AssessContext';
import { Comparison } from './Comparison';
import { createGossipMatrix } from '../consul/serverViews/comparison';
import { nameAt } from './nameAt';

/** Servers that are looked at are asked every 10 s, and answer within 4 s. What is further apart is not of one moment. */
const SPREAD_MS = 15_000;

function ofOneMoment(views: readonly ServerView[]): ServerView[] {
  const newest = Math.max(...views.map(({ probe }) => Date.parse(probe.at)));
  return views.filter(({ probe }) => Date.parse(probe.at) > newest - SPREAD_MS);
}

/** Who knows most of raft: the leader, else the longest log; where neither is told, whoever names a leader. */
function referenceOf(views: readonly ServerView[]): ServerView | undefined {
  return (
    raftConfiguration(views)?.from ??
    views.find(({ probe }) => probe.leader) ??
    views[0]
  );
}

/** @internal */
export function createComparison(context: AssessContext): {
  comparison: Comparison;
  /** All that answered, also those that are too old to be compared. */
  answered: readonly ServerView[];
  /** Why the others did not, by ordinal. */
  silent: ReadonlyMap<number, string>;
} {
  const answered: ServerView[] = [];
  const silent = new Map<number, string>();
  for (const slot of context.slots) {
    const { view, why } = toServerView(context, slot);
    if (view) answered.push(view);
    else silent.set(slot.ordinal, why);
  }
  const views = ofOneMoment(answered);
  const roster = buildRoster(context, answered, raftConfiguration(answered));
  return {
    comparison: {
      views,
      reference: referenceOf(views),
      roster,
      sights: createGossipMatrix(context, answered),
      nameAt: address => nameAt(context, answered, roster, address),
    },
    answered,
    silent,
  };
}
