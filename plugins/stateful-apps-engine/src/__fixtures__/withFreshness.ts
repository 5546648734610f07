import { AppInputs, ResourceFreshness } from '../common';

/** The inputs with the freshness of some resources replaced. */
export function withFreshness(
  inputs: AppInputs,
  changes: readonly ResourceFreshness[],
): AppInputs {
  const changed = new Map(changes.map(item => [item.resource, item]));
  return {
    ...inputs,
    freshness: inputs.freshness.map(item => changed.get(item.resource) ?? item),
  };
}
