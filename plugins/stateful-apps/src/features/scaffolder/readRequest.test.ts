import { readRequest } from './readRequest';

const OPTIONS = {
  action: 'stateful-apps:nginx:create' as const,
  input: {
    cluster: 'one',
    namespace: 'course',
    name: '{name}',
    entityRef: 'component:default/{name}',
    entity: { owner: '{owner}' },
    imagePullSecrets: ['{secret}'],
  },
  unless: { entity: '{repository}' },
};

const entity = { owner: 'group:default/guests' };

describe('readRequest', () => {
  it.each([
    ['login', ['login']],
    ['', undefined],
  ])('omits the empty items of a list: %j', (secret, expected) => {
    const { options } = readRequest(OPTIONS, { name: 'pages', secret });
    expect(options.imagePullSecrets).toEqual(expected);
  });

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
