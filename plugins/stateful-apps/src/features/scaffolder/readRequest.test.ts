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

describe('what a form asks for', () => {
  it.each([
    [undefined, entity],
    ['', entity],
    ['course/pages', undefined],
  ])(
    'has the component described unless a repository does: %j',
    (repository, described) => {
      const form = { name: 'pages', ...entity, repository };
      expect(readRequest(OPTIONS, form).entity).toEqual(described);
    },
  );
});
