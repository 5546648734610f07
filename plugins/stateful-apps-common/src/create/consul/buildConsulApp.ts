import { ConsulOptions, CreateAppRequest } from '../../model';
import { BuildContext, buildContext } from '../buildContext';
import { buildBudget, buildServices } from '../buildObjects';
import { AppManifests, KubernetesObject } from '../manifests';
import { servicePorts } from './layout';
import { consulSecrets } from './secrets';
import { buildConsulSet } from './statefulSet';

/** RBAC for `retry-join`: servers find each other by listing pods. */
function buildAccess(context: BuildContext): KubernetesObject[] {
  const { name, namespace } = context;
  return [
    {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: context.meta(name),
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'Role',
      metadata: context.meta(name),
      rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] }],
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'RoleBinding',
      metadata: context.meta(name),
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
  ];
}

/**
 * Builds the manifests of a Consul cluster.
 *
 * @param request - validated by `parseCreateAppRequest`.
 */
export function buildConsulApp(
  request: CreateAppRequest & { options: ConsulOptions },
): AppManifests {
  const { options } = request;
  const context = buildContext(request, 'consul');

  return {
    secrets: consulSecrets(context, options),
    objects: [
      ...buildAccess(context),
      ...buildServices(
        context,
        servicePorts(options.tls),
        options.publishNotReadyAddresses,
      ),
      // The course manifest has no PodDisruptionBudget.
      ...(options.preset === 'recommended' ? [buildBudget(context)] : []),
      buildConsulSet(context, options),
    ],
  };
}
