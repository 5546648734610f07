import { GuardResult, PodFacts } from '../../model';
import { failedGuard } from './guards/refuse';
import { OperationCase } from './SmallCase';

/** @returns the pod of an identity, or why there is none to do anything with. @internal */
export function podOf(
  { context }: OperationCase,
  ordinal: number,
): PodFacts | GuardResult {
  const name = `${context.set.name}-${ordinal}`;
  const pod = context.slots.find(slot => slot.ordinal === ordinal)?.pod;
  return pod ?? failedGuard('Applies', `There is no pod ${name} now.`);
}
