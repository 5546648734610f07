import { nextStep } from '../checks/nextStep.part';
import { voterFacts } from '../consul/voterFacts';
import { seenSince } from '../contextQueries';
import { listNames } from '../listNames';
import { THRESHOLDS } from '../thresholds';
import { AppCheck } from './AppCheck';

/** Voters that are not alive still count for the quorum. @internal */
export const checkDeadVoters: AppCheck = {
  modes: ['Healing'],
  check({ context, consul }) {
    if (!consul || consul.deadVoters.length === 0) return undefined;
    const since = seenSince(context, ['Healing', 'LeaveCutShort']);
    const names = listNames(consul.deadVoters.map(entry => entry.name));
    return {
      state: 'healing',
      reason: 'Healing',
      since,
      sentence: `A lost server still counts as a voter until the leader removes it: ${names}. ${consul.quorum.sentence}`,
      next: nextStep('The leader removes it.', since, THRESHOLDS.ghost),
      evidence: voterFacts(context, consul, consul.deadVoters),
    };
  },
};
