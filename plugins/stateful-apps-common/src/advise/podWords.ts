import { quote } from '../lib/shell';
import { AdviceCase } from './AdviceCase';

/** The names of the pods that are wanted, the lowest ordinal first, as words of a shell. @internal */
export function podNameArguments({ context }: AdviceCase): string {
  return context.slots
    .flatMap(({ role, name }) => (role === 'replica' ? [quote(name)] : []))
    .join(' ');
}
