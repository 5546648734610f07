import { gatherRepairFacts } from '../facts/gatherRepairFacts';
import { quorumLostInputs } from './quorumLostInputs';

/** The facts of a lost quorum with two survivors. Only the first keeps its data in a restart. */
export function mixedSurvivors() {
  const found = gatherRepairFacts(quorumLostInputs());
  const survivors = [true, false].map(keepsData => ({
    ...found.survivors[0],
    keepsData,
  }));
  return { ...found, survivors };
}
