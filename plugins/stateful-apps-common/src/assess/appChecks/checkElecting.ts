import { nextStep } from '../checks/nextStep.part';
import { leaderFacts } from '../consul/leaderFacts';
import { seenSince } from '../contextQueries';
import { EXPECTED_DURATIONS } from '../expectedTimes';
import { AppCheck } from './AppCheck';

/** Enough voters are alive, and none of them leads yet. @internal */
export const checkElecting: AppCheck = {
  modes: ['Electing'],
  check({ context, consul }) {
    if (!consul || consul.leader.entry) return undefined;
    if (consul.quorum.canLose === undefined) return undefined;
    return {
      state: 'healing',
      reason: 'Electing',
      sentence: `A leader is being elected. ${consul.quorum.sentence}`,
      next: nextStep(
        'Writes go on once there is a leader.',
        seenSince(context, ['Electing', 'Changing']),
        EXPECTED_DURATIONS.election,
      ),
      evidence: leaderFacts(consul.views),
    };
  },
};
