import { ObjectStore } from '../../types';
import { PolicyRule } from './PolicyRule';

/**
 * The rules of the role that a binding refers to; `undefined` if there is none.
 */
export function roleRules(
  store: Pick<ObjectStore, 'get'>,
  roleRef: { kind: string; name: string },
  namespace: string | undefined,
): PolicyRule[] | undefined {
  const role =
    roleRef.kind === 'ClusterRole'
      ? store.get('clusterroles', undefined, roleRef.name)
      : store.get('roles', namespace, roleRef.name);
  return role && (role.rules ?? []);
}
