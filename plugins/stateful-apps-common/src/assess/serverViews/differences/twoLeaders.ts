import { DifferenceCheck } from '../Comparison';
import { listNames } from '../../listNames';

/** @internal */
export const findTwoLeaders: DifferenceCheck = ({ views }) => {
  const leaders = views.filter(({ probe }) => probe.raft?.state === 'Leader');
  if (leaders.length < 2) return [];
  return [
    {
      reason: 'TwoLeaders',
      servers: leaders.map(({ slot }) => slot.ordinal),
      fields: ['state'],
      sentence: `${listNames(
        leaders.map(({ slot }) => slot.name),
      )} each hold themselves for the leader.`,
      explanation:
        'Only the one in the highest term can have the votes of a majority. The other steps down as soon as it hears of that; what it is told until then does not count.',
    },
  ];
};
