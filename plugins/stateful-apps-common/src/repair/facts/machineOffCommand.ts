import { ANNOTATION_MACHINES_OFF } from '../../annotations';
import { AssessContext } from '../../assess/context/AssessContext';
import { quote } from '../../lib/shell';
import { HostOffConfirmation, hostOffConfirmations } from './offWords';
import { annotateCommand } from './sayOnSet';

/** The line by which a person says that a machine is off, beside those of which that was said and still holds. @internal */
export function hostOffCommand(
  context: AssessContext,
  { node, outage }: Omit<HostOffConfirmation, 'who'>,
): string {
  const others = hostOffConfirmations(context)
    .filter(word => word.outage !== outage || word.node !== node)
    .filter(word => context.nodes.get(word.node)?.ready !== 'True')
    .map(word => `${word.node}@${word.outage} by ${word.who},`);
  const words = quote(`${others.join('')}${node}@${outage} by `);
  return annotateCommand(context.set, ANNOTATION_MACHINES_OFF, words);
}
