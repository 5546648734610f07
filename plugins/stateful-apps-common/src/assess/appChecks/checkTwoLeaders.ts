import { evidence } from '../checks/check';
import { operatorStep } from '../checks/personStep';
import { AppCheck } from './AppCheck';

/** Two servers that both hold themselves for the leader: two histories may be growing. @internal */
export const checkTwoLeaders: AppCheck = {
  modes: ['TwoLeaders'],
  check({ consul }) {
    const claimants = consul?.leader.claimants ?? [];
    if (claimants.length < 2) return undefined;
    const names = claimants.map(view => view.slot.name).join(' and ');
    const cause = claimants.every(
      ({ probe }) => probe.config?.bootstrapExpect === 1,
    )
      ? ' Each has bootstrap-expect 1 or -bootstrap, which lets it form a cluster alone.'
      : '';
    return {
      state: 'needs-person',
      reason: 'TwoLeaders',
      sentence: `${names} both say that they lead: the cluster is split, and each part may take writes of its own.${cause}`,
      next: operatorStep(
        'Find out which of them has the data that count before you repair anything; what only the other one has is lost when they are joined.',
      ),
      evidence: claimants.map(({ slot, probe }) =>
        evidence(
          `Consul/${slot.name}`,
          '/v1/agent/self Stats.raft',
          `Leader, term ${probe.raft?.term ?? 'unknown'}, index ${
            probe.raft?.lastLogIndex ?? 'unknown'
          }`,
          probe.at,
        ),
      ),
    };
  },
};
