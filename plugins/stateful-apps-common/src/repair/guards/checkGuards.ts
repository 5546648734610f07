import { GuardResult } from '../../model';
import { RepairFacts } from '../facts/RepairFacts';
import { bestSurvivorGuard } from './bestSurvivor';
import { canFormAgainGuard } from './canFormAgain';
import { Guard } from './Guard';
import { lostServersFencedGuard } from './lostServersFenced';
import { nobodyElseActsGuard } from './nobodyElseActs';
import { noWayBackGuard } from './noWayBack';
import { quorumLostGuard } from './quorumLost';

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
