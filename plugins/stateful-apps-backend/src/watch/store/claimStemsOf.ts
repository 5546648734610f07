import { StatefulSetFacts } from '@stateful-apps/backstage-plugin-common';
import { objectKey } from './objectKey';

/** What stands before the ordinal in the names of the claims that a set's templates give. */
export function claimPrefixesOf({
  namespace,
  name,
  claimTemplates,
}: Pick<StatefulSetFacts, 'namespace' | 'name' | 'claimTemplates'>): string[] {
  return claimTemplates.map(template =>
    objectKey(namespace, `${template.name}-${name}`),
  );
}
