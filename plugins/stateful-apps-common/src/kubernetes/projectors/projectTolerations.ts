import { TolerationFacts } from '../../model';
import { asInteger } from '../../raw/asInteger';
import { asList } from '../../raw/asList';
import { asName } from '../../raw/asName';
import { asRecord } from '../../raw/asRecord';

/**
 * `.spec.tolerations` of a pod, those for a time left out: with them Kubernetes
 * has every pod bear the loss of its node.
 *
 * @internal
 */
export function projectTolerations(value: unknown): TolerationFacts[] {
  const tolerations: TolerationFacts[] = [];
  for (const item of asList(value, 64)) {
    const toleration = asRecord(item);
    if (!toleration || asInteger(toleration.tolerationSeconds) !== undefined) {
      continue;
    }
    const key = asName(toleration.key, 317);
    const text = asName(toleration.value, 63);
    const effect = asName(toleration.effect, 63);
    tolerations.push({
      ...(key && { key }),
      operator: toleration.operator === 'Exists' ? 'Exists' : 'Equal',
      ...(text && { value: text }),
      ...(effect && { effect }),
    });
  }
  return tolerations;
}
