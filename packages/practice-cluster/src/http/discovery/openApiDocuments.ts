import { ResourceDefinition } from '../../machinery/ResourceDefinition';
import { RESOURCE_DEFINITIONS } from '../../machinery/resourceDefinitions';

function parameter(name: string, type: 'string' | 'boolean' = 'string') {
  return { name, in: 'query', schema: { type, uniqueItems: true } };
}

/**
 * kubectl detects server-side validation by the `fieldValidation` parameter.
 */
const WRITE_PARAMETERS = [
  parameter('dryRun'),
  parameter('fieldManager'),
  parameter('fieldValidation'),
];
const PATCH_PARAMETERS = [...WRITE_PARAMETERS, parameter('force', 'boolean')];
const OBJECT = {
  content: { 'application/json': { schema: { type: 'object' } } },
};

/**
 * OpenAPI v3 paths, methods and kinds, without object schemas. Resources that
 * cannot be created also list write methods: kubectl checks for them first, and
 * would otherwise report their absence instead of the server's refusal.
 */
export const openApiDocuments = {
  index() {
    const paths = new Set(RESOURCE_DEFINITIONS.map(pathOf));
    return {
      paths: Object.fromEntries(
        [...paths].map(path => [
          path,
          { serverRelativeURL: `/openapi/v3/${path}` },
        ]),
      ),
    };
  },

  /** `path`: `api/v1` or `apis/GROUP/VERSION`. */
  groupVersion(path: string) {
    const served = RESOURCE_DEFINITIONS.filter(
      definition => pathOf(definition) === path,
    );
    if (served.length === 0) return undefined;
    return {
      openapi: '3.0.0',
      info: { title: 'Kubernetes', version: '1.34' },
      paths: Object.fromEntries(served.flatMap(pathsOf)),
      components: { schemas: {} },
    };
  },
};

function pathOf({ group, version }: ResourceDefinition): string {
  return group ? `apis/${group}/${version}` : `api/${version}`;
}

function pathsOf(definition: ResourceDefinition): Array<[string, object]> {
  const scope = definition.namespaced ? '/namespaces/{namespace}' : '';
  const collection = `/${pathOf(definition)}${scope}/${definition.name}`;
  const operation = (action: string, parameters: object[] = []) => ({
    'x-kubernetes-action': action,
    'x-kubernetes-group-version-kind': {
      group: definition.group,
      version: definition.version,
      kind: definition.kind,
    },
    parameters,
    responses: { '200': { description: 'OK', ...OBJECT } },
  });
  return [
    [
      collection,
      {
        get: operation('list'),
        post: { ...operation('post', WRITE_PARAMETERS), requestBody: OBJECT },
      },
    ],
    [
      `${collection}/{name}`,
      {
        get: operation('get'),
        put: { ...operation('put', WRITE_PARAMETERS), requestBody: OBJECT },
        patch: {
          ...operation('patch', PATCH_PARAMETERS),
          requestBody: {
            content: {
              'application/apply-patch+yaml': { schema: {} },
              'application/json-patch+json': { schema: {} },
              'application/merge-patch+json': { schema: {} },
              'application/strategic-merge-patch+json': { schema: {} },
            },
          },
        },
        delete: operation('delete', [parameter('dryRun')]),
      },
    ],
  ];
}
