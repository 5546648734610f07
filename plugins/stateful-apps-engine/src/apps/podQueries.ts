import { EntityLike, LabelRequirement, readAnnotations } from '../common';

/** A request for pods. Without `namespace`, it covers the whole cluster. @internal */
export interface PodQuery {
  namespace?: string;
  labelSelector?: string;
  fieldSelector?: string;
}

const MAX_QUERIES = 5;
const LABEL_VALUE = /^[\w.-]{0,63}$/;

/** Deployments, DaemonSets and StatefulSets label their pods with these keys. */
const NO_CONTROLLER = '!pod-template-hash,!controller-revision-hash';

/**
 * The requests that find the pods without a controller that an entity's
 * annotations select in one cluster. They can find other pods too.
 *
 * @internal
 */
export function barePodQueries(
  entity: EntityLike,
  cluster: string,
  clusters: readonly string[],
): PodQuery[] {
  const wanted = readAnnotations(entity, clusters);
  const queries: PodQuery[] = (wanted.references ?? [])
    .filter(reference => (reference.cluster ?? cluster) === cluster)
    .map(({ namespace, name }) => ({
      namespace,
      fieldSelector: `metadata.name=${name}`,
    }));
  const { requirements } = wanted;
  const canMatch = requirements?.every(({ values }) =>
    values.every(value => LABEL_VALUE.test(value)),
  );
  if (requirements && canMatch && (wanted.cluster ?? cluster) === cluster) {
    const terms = [...requirements.map(formatTerm), NO_CONTROLLER];
    queries.unshift({
      namespace: wanted.namespace,
      labelSelector: terms.join(),
    });
  }
  return queries.slice(0, MAX_QUERIES);
}

function formatTerm({ key, operator, values }: LabelRequirement): string {
  if (operator === 'Exists') return key;
  if (operator === 'DoesNotExist') return `!${key}`;
  return `${key} ${operator.toLowerCase()} (${values.join()})`;
}
