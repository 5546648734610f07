import { DifferenceCheck } from '../Comparison';
import { isEmpty } from '../isEmpty';

/** Servers that are in another term than the reference. @internal */
export const findTermMismatch: DifferenceCheck = ({ views, reference }) => {
  const term = reference?.probe.raft?.term;
  if (!reference || term === undefined) return [];
  return views.flatMap(view => {
    const own = view.probe.raft?.term;
    if (own === undefined || own === term || isEmpty(view)) return [];
    return [
      {
        reason: 'OtherTerm',
        servers: [view.slot.ordinal],
        fields: ['term'],
        sentence: `${view.slot.name} is in term ${own}, ${reference.slot.name} in term ${term}.`,
        explanation:
          own > term
            ? 'Whoever stands for election begins a new term. This server did, and the others have not voted for it.'
            : 'Each election begins a new term. This server has not heard of the last one.',
      },
    ];
  });
};
