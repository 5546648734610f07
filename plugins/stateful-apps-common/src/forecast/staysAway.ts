import { pluralizeVerb } from './agree';
import { joinNames } from './wording';

/** Says of pods that nothing brings them back by itself. @internal */
export function reportNoReturn(names: readonly string[]): string {
  const verb = pluralizeVerb(names, 'stays', 'stay');
  return `${joinNames(names)} ${verb} away until somebody acts.`;
}
