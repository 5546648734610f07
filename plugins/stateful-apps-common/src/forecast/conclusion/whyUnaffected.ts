import { ForecastQuestion } from '../../model';
import { ForecastCase } from '../ForecastCase.part';
import { joinNames } from '../wording';

/** Why nothing would happen. @internal */
export function describeNoEffect(
  { view, context }: ForecastCase,
  question: ForecastQuestion,
): string {
  const { name } = view.ref;
  switch (question.type) {
    case 'lose-pods':
    case 'delete-pods': {
      const names = question.ordinals.map(ordinal => `${name}-${ordinal}`);
      return `There is no pod ${joinNames(names)}.`;
    }
    case 'lose-node':
    case 'drain-node':
      return context.nodes.has(question.node)
        ? `No pod of ${name} is on ${question.node}.`
        : `No pod of ${name} is on a node ${question.node}, and no such node is known.`;
    case 'scale':
      return `${name} has ${view.set.replicas} replicas already.`;
    default:
      return `${name} has no pods.`;
  }
}
