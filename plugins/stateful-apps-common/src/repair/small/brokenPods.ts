import { PodFacts } from '../../model';
import { OperationCase } from './SmallCase';

/** Pods that do not get ready by themselves, the lowest ordinal first. @internal */
export function brokenPods({ context, identities }: OperationCase): PodFacts[] {
  return context.slots.flatMap(({ ordinal, pod, role }) => {
    const identity = identities.get(ordinal);
    const isBroken =
      role === 'replica' &&
      identity?.state === 'needs-person' &&
      !identity.pod?.ready &&
      !pod?.deletionTimestamp;
    return pod && isBroken ? [pod] : [];
  });
}
