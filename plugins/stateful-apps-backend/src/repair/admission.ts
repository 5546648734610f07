import {
  RepairAction,
  RepairPlan,
} from '@stateful-apps/backstage-plugin-common';
import { createHash } from 'node:crypto';

/**
 * Hashes what an approval covers: the actions, their targets and the accepted
 * loss. The ID does not depend on wording, or on which backend replica planned.
 */
export function planIdOf(plan: RepairPlan): string {
  const { refusedBy, strategy, survivors, steps } = plan;
  const actions = steps.map(({ action, commands }) =>
    action ? normalize(action) : commands,
  );
  const approved = [
    refusedBy,
    strategy,
    survivors,
    acceptedLoss(plan),
    actions,
  ];
  return createHash('sha256').update(JSON.stringify(approved)).digest('hex');
}

function acceptedLoss({ strategy, loss }: RepairPlan): unknown {
  // After quorum loss the count is a lower bound that differs between replicas.
  if (strategy) return [loss?.isSurvivorStale, loss?.openServices?.toSorted()];
  return loss && { ...loss, sentence: undefined };
}

/**
 * Evens out what varies between two plans for the same work. Every other field
 * counts as it is, including the order of lists.
 */
function normalize(action: RepairAction): unknown {
  switch (action.type) {
    case 'change-set':
      return {
        ...action,
        change: { ...action.change, restartedAt: undefined },
      };
    case 'hold-clients':
    case 'release-clients':
      return { ...action, services: action.services.toSorted() };
    case 'mend-catalog':
      return { ...action, nodeIds: action.nodeIds.toSorted() };
    case 'reconnect-clients':
      // Agents come and go while the plan is read, and joining them loses nothing.
      return { ...action, agents: undefined };
    default:
      return action;
  }
}
