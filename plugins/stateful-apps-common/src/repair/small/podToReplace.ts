import { GuardResult, PodFacts } from '../../model';
import { failedGuard } from './guards/refuse';
import { podOf } from './podOf';
import { OperationCase } from './SmallCase';

/** @returns the pod of an identity that is to give way to another, or why it cannot. @internal */
export function podToReplace(
  subject: OperationCase,
  ordinal: number,
): PodFacts | GuardResult {
  const pod = podOf(subject, ordinal);
  return 'guard' in pod || !pod.deletionTimestamp
    ? pod
    : failedGuard('Applies', `${pod.name} is being deleted already.`);
}
