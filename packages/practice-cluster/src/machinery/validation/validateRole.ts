import { KubeObject } from '../../types';
import { FieldError } from './FieldError';

/** A Role or a ClusterRole. */
export function validateRole({ rules, metadata }: KubeObject): FieldError[] {
  const list: Array<Record<string, string[] | undefined>> = rules ?? [];
  return list.flatMap((rule, index) =>
    validateRule(rule, `rules[${index}]`, metadata.namespace !== undefined),
  );
}

function validateRule(
  rule: Record<string, string[] | undefined>,
  field: string,
  isNamespaced: boolean,
): FieldError[] {
  const errors: FieldError[] = [];
  const require = (name: string, words: string) => {
    if (!rule[name]?.length) {
      errors.push(FieldError.required(`${field}.${name}`, words));
    }
  };
  require('verbs', 'verbs must contain at least one value');
  if (rule.nonResourceURLs?.length) {
    if (isNamespaced) {
      errors.push(
        FieldError.invalid(
          `${field}.nonResourceURLs`,
          rule.nonResourceURLs,
          'namespaced rules cannot apply to non-resource URLs',
        ),
      );
    }
    if (
      ['apiGroups', 'resources', 'resourceNames'].some(n => rule[n]?.length)
    ) {
      errors.push(
        FieldError.invalid(
          `${field}.nonResourceURLs`,
          rule.nonResourceURLs,
          'rules cannot apply to both regular resources and non-resource URLs',
        ),
      );
    }
    return errors;
  }
  require('apiGroups', 'resource rules must supply at least one api group');
  require('resources', 'resource rules must supply at least one resource');
  return errors;
}
