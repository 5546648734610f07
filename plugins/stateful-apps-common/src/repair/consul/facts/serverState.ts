import { PodVolumeFacts, StatefulSetFacts } from '../../../model';

/**
 * Whether a claim that is deleted with its pod is made anew with the next one,
 * as it is of this pod alone. Nobody makes another of a claim that the pod
 * template names, and all pods may be on it.
 *
 * @internal
 */
export function isClaimRecreated(
  { claimTemplates }: Pick<StatefulSetFacts, 'claimTemplates'>,
  pod: string,
  { source, claimName }: Pick<PodVolumeFacts, 'source' | 'claimName'>,
): boolean {
  return (
    source === 'ephemeral' ||
    claimTemplates.some(({ name }) => claimName === `${name}-${pod}`)
  );
}
