import {
  count,
  listNames,
  LossStatement,
  RepairStep,
  wholeSeconds,
} from '../../../common';
import { isAhead, totalLossOf } from '../../../status/consul/raftMarks';
import { RepairFacts } from '../../facts/RepairFacts';
import { blockableServices, openServices } from './steps/clients';

/**
 * It is unknown whether a majority had the uncommitted end of the log, but the
 * repair commits it.
 */
function tailOf({ consul, survivors: [best] }: RepairFacts): string {
  const view = consul.views.find(({ slot }) => slot.ordinal === best.ordinal);
  const { commitIndex = best.lastIndex } = view?.probe.raft ?? {};
  const tail = best.lastIndex - commitIndex;
  if (tail <= 0) return '';
  // A restart resets the commit index.
  if (commitIndex === 0)
    return ' The repair also commits any entries that were never acknowledged.';
  return tail === 1
    ? ' The last entry may never have been acknowledged, but the repair commits it.'
    : ` The last ${tail} entries may never have been acknowledged, but the repair commits them.`;
}

/**
 * The unblocked Services of a rebuild. The restore overwrites everything
 * written through them.
 */
function openNames(
  facts: RepairFacts,
  steps: readonly RepairStep[],
): string[] | undefined {
  const open = openServices(facts).map(({ name }) => name);
  const isBlocked = open.length === 0 && blockableServices(facts).length > 0;
  const restores = steps.some(it => it.action?.type === 'restore-snapshot');
  return restores && !isBlocked ? open : undefined;
}

function writesOf(open: string[] | undefined): string {
  if (!open) return '';
  const way =
    open.length > 0
      ? `Client traffic to Service ${listNames(open)} cannot be blocked`
      : 'No Service is known on which to block client traffic';
  return ` ${way}: writes between the start of the new cluster and the restore are lost. Stop the clients first.`;
}

/**
 * Estimates the data loss by comparing the best survivor with the most
 * up-to-date log ever observed. The plugin does not observe every entry, so the
 * count is a lower bound.
 */
export function estimateDataLoss(
  facts: RepairFacts,
  steps: readonly RepairStep[],
): LossStatement {
  const [best] = facts.survivors;
  const { raft, leftOut = [] } = facts.context.inputs;
  const earlier = totalLossOf(raft);
  const lostAt = earlier && wholeSeconds(earlier.at);
  const has = lostAt
    ? `${best.name} lacks all data from before the loss of ${lostAt}, and this repair does not bring that data back. Its newer data is kept.`
    : `The data of ${best.name} is kept.`;
  if (best.isLogHidden) {
    return {
      sentence: `${has} Its Raft log cannot be read until it has a leader, so it may be far behind. Any writes that only the lost servers had are lost; their number is unknown.`,
      atLeast: 0,
      isSurvivorStale: true,
    };
  }
  const open = openNames(facts, steps);
  const caveats = `${tailOf(facts)}${writesOf(open)}`;
  const highest = raft?.highest;
  // Entries that only an excluded server had were accepted as lost in the
  // earlier repair.
  if (!highest || leftOut.includes(highest.nodeId)) {
    return {
      sentence: `${has} Any writes that only the lost servers had are lost; their number is unknown.${caveats}`,
      atLeast: 0,
      ...(open && { openServices: open }),
    };
  }
  // A log that ends in an earlier term lacks at least the last entry of the
  // later term.
  const atLeast = isAhead(highest, best)
    ? Math.max(1, highest.lastIndex - best.lastIndex)
    : 0;
  const isStale = highest.lastTerm > best.lastTerm;
  const more = isStale ? ', plus an unknown number from a later leader' : '';
  const others =
    atLeast > 0
      ? ` At least ${count(atLeast)} lost${more}.`
      : ` It has every ${lostAt ? 'newer ' : ''}write that was observed.`;
  return {
    sentence: `${has}${others} Any writes after ${highest.at} that only the lost servers had are lost; their number is unknown.${caveats}`,
    atLeast,
    highest,
    ...(isStale && { isSurvivorStale: true }),
    ...(open && { openServices: open }),
  };
}
