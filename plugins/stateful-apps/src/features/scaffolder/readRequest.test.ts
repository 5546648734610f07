import { readRequest } from './readRequest';

const OPTIONS = {
  action: 'stateful-apps:nginx:create' as const,
  input: {
    cluster: 'one',
    namespace: 'course',
    name: '{name}',
    entityRef: 'component:default/{name}',
    entity: { owner: '{owner}' },
  },
  unless: { entity: '{repository}' },
};

const entity = { owner: 'group:default/guests' };

describe('readRequest', () => {
  it.each([
    [undefined, entity],
    ['', entity],
    ['course/pages', undefined],
  ])(
    'includes the entity description unless a repository provides it: %j',
    (repository, described) => {
      const form = { name: 'pages', ...entity, repository };
      expect(readRequest(OPTIONS, form).entity).toEqual(described);
    },
  );
});
