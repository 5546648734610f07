import { FakeCreateGateway } from '../__testUtils__/FakeCreateGateway';
import { describeChoices } from './describeChoices';

async function namespacesOffered(createNamespaces: boolean) {
  const { namespaces } = await describeChoices({
    gateway: new FakeCreateGateway('course'),
    watched: undefined,
    cluster: 'one',
    namespaces: ['course', 'lab'],
    existing: [],
    patterns: [],
    createNamespaces,
  });
  return namespaces;
}

describe('describeChoices', () => {
  it('offers a missing namespace only if it would be created with the app', async () => {
    expect(await namespacesOffered(true)).toEqual([
      { name: 'course', exists: true },
      { name: 'lab', exists: false },
    ]);
    expect(await namespacesOffered(false)).toEqual([
      { name: 'course', exists: true },
    ]);
  });
});
