import { GuardResult } from '../../model';
import { RepairFacts } from '../facts/RepairFacts';
import { bestSurvivorGuard } from '../consul/guards/bestSurvivor';
import { canFormAgainGuard } from '../consul/guards/canFormAgain';
import { Guard } from '../consul/guards/Guard';
import { lostServersFencedGuard } from './lostServersFenced';
import { nobodyElseActsGuard } from '../consul/guards/nobodyElseActs';
import { noWayBackGuard } from '../consul/guards/noWayBack';
import { quorumLostGuard } from '../consul/guards/checkGuards';

const GUARDS: readonly Guard[] = [
  quorumLostGuard,
  noWayBackGuard,
  lostServersFencedGuard,
  bestSurvivorGuard,
  nobodyElseActsGuard,
  canFormAgainGuard,
];

/** What every guard that applies has found. @internal */
export function checkGuards(facts: RepairFacts): GuardResult[] {
  return GUARDS.flatMap(({ name, check }) => {
    const result = check(facts);
    return result ? [{ guard: name, ...result }] : [];
  });
}
