import { AccessRequest, isAllowed } from '../../machinery/access/isAllowed';
import { apiErrors } from '../../machinery/apiErrors';
import { decodeObject } from '../../machinery/decodeObject';
import { formatTime } from '../../machinery/formatTime';
import { FieldError } from '../../machinery/validation/FieldError';
import { invalid } from '../../machinery/validation/invalid';
import { readObject } from '../readObject';
import { ResourceContext } from '../RequestContext';
import { respond } from '../respond';
import { readWriteOptions } from './readWriteOptions';
import { reportFieldProblems } from './reportFieldProblems';
import { strictDecodingError } from './strictDecodingError';

/** Reports the requesting user's permissions or identity. */
export async function accessReviews(context: ResourceContext): Promise<void> {
  const { definition, user, services } = context;
  const options = readWriteOptions(context);
  const { value, report } = await readObject(context.request, definition.kind);
  const {
    kind,
    apiVersion,
    spec = {},
  } = decodeObject(definition, value, report);
  reportFieldProblems(context, options, report.problems, why =>
    strictDecodingError(definition, why),
  );
  const answer = { kind, apiVersion, metadata: {} };
  switch (definition.name) {
    case 'selfsubjectaccessreviews':
      await respond.value(context, 201, {
        ...answer,
        spec,
        status: { allowed: isAllowed(user.rules, requestOf(spec)) },
      });
      break;
    case 'selfsubjectrulesreviews':
      if (!spec.namespace)
        throw apiErrors.badRequest('no namespace on request');
      await respond.value(context, 201, {
        ...answer,
        spec: {},
        status: rulesIn(context, spec.namespace),
      });
      break;
    default:
      await respond.value(context, 201, {
        ...answer,
        metadata: { creationTimestamp: formatTime(services.clock.now()) },
        status: {
          userInfo: { username: user.user, groups: user.groups },
        },
      });
  }
}

function requestOf({
  resourceAttributes: asked,
  nonResourceAttributes: path,
}: Record<string, any>): AccessRequest {
  if (asked && path) {
    throw refused(
      'spec.nonResourceAttributes',
      { Path: path.path ?? '', Verb: path.verb ?? '' },
      'cannot be specified in combination with resourceAttributes',
    );
  }
  if (path) return { verb: path.verb ?? '', path: path.path ?? '' };
  if (!asked) {
    throw refused(
      'spec.resourceAttributes',
      undefined,
      'exactly one of nonResourceAttributes or resourceAttributes must be specified',
    );
  }
  const { verb = '', group = '', resource = '', subresource } = asked;
  return {
    verb,
    group,
    resource: subresource ? `${resource}/${subresource}` : resource,
    namespace: asked.namespace || undefined,
    name: asked.name || undefined,
  };
}

function refused(field: string, value: unknown, why: string) {
  return invalid({ group: 'authorization.k8s.io', kind: '' }, '', [
    FieldError.invalid(field, value, why),
  ]);
}

function rulesIn({ user }: ResourceContext, namespace: string) {
  const here = user.rules.filter(
    ({ namespaces }) => !namespaces || namespaces.includes(namespace),
  );
  return {
    resourceRules: here
      .filter(({ resources }) => resources)
      .map(({ verbs, apiGroups, resources, resourceNames }) => ({
        verbs,
        apiGroups,
        resources,
        resourceNames,
      })),
    nonResourceRules: here
      .filter(({ nonResourceURLs }) => nonResourceURLs)
      .map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs })),
    incomplete: false,
  };
}
