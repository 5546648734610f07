import {
  AuthorizeResult,
  PermissionCondition,
  PermissionCriteria,
  PolicyDecision,
} from '@backstage/plugin-permission-common';

/**
 * The namespaces that a policy's conditions mention. The form offers those that
 * match a configured pattern and that the decision allows, even if they are empty.
 */
export function namespacesInDecision(decision: PolicyDecision): string[] {
  return decision.result === AuthorizeResult.CONDITIONAL
    ? namespacesIn(decision.conditions)
    : [];
}

function namespacesIn(
  criteria: PermissionCriteria<PermissionCondition>,
): string[] {
  if ('allOf' in criteria) return criteria.allOf.flatMap(namespacesIn);
  if ('anyOf' in criteria) return criteria.anyOf.flatMap(namespacesIn);
  if ('not' in criteria) return [];
  const namespaces = criteria.params?.namespaces;
  return Array.isArray(namespaces) ? namespaces.map(String) : [];
}
