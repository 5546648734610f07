import { assessConsul } from '../../../assess/consul/assessConsul';
import { createContext } from '../../../assess/context/createContext';
import { Condition } from './Condition';
import { leadsWithoutData } from '../../transitions/leadsWithoutData';

/** The kubelet waits up to five minutes before it starts a container again that has ended often, and an election takes some 12 s more. */
export const leaderCondition: Condition = {
  limitMs: 7 * 60_000,
  check(inputs, run) {
    const { quorum, quorumLost, voters } = assessConsul(createContext(inputs));
    if (!quorum.leader || quorumLost) {
      return { isMet: false, sentence: 'There is no leader yet.' };
    }
    const ids = [...voters.keys()].map(({ nodeId }) => nodeId);
    return (
      leadsWithoutData(inputs, run, quorum.leader, ids) ?? {
        isMet: true,
        sentence: `${quorum.leader} leads.`,
      }
    );
  },
};
