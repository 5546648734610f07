import { AppInputs } from '../model';
import { gatherRepairFacts } from './consul/facts/gatherRepairFacts';

/**
 * The nodes whose Leases a plan for a lost quorum has to know: those that ran a
 * lost server and are ready.
 *
 * @public
 */
export function nodesToHear(inputs: AppInputs): string[] {
  const lost = gatherRepairFacts(inputs)?.lost ?? [];
  return [...new Set(lost.flatMap(({ fence }) => fence.lease ?? []))];
}
