import { KubeObject, ObjectStore } from '../../types';
import { AccessToken } from './AccessToken';
import { PolicyRule } from './PolicyRule';
import { roleRules } from './roleRules';

const SERVICE_ACCOUNT = 'system:serviceaccount:';

/**
 * What a user may do by the bindings in the cluster: everywhere by
 * ClusterRoleBindings, in their own namespace by RoleBindings.
 */
export function boundRules(
  store: Pick<ObjectStore, 'get' | 'list'>,
  user: Pick<AccessToken, 'user' | 'groups'>,
): PolicyRule[] {
  return ['clusterrolebindings', 'rolebindings'].flatMap(resource =>
    store
      .list(resource)
      .filter(binding => isBound(binding, user))
      .flatMap(({ roleRef, metadata: { namespace } }) =>
        (roleRules(store, roleRef, namespace) ?? []).map(rule =>
          namespace === undefined
            ? rule
            : { ...rule, namespaces: [namespace], nonResourceURLs: undefined },
        ),
      ),
  );
}

function isBound(
  { subjects = [], metadata }: KubeObject,
  { user, groups }: Pick<AccessToken, 'user' | 'groups'>,
): boolean {
  return subjects.some(
    ({ kind, name, namespace = metadata.namespace }: any) => {
      if (kind === 'User') return name === user;
      if (kind === 'Group') return groups.includes(name);
      return user === `${SERVICE_ACCOUNT}${namespace}:${name}`;
    },
  );
}
