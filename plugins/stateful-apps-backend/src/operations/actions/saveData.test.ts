import { servers, twoServersContext } from './__testUtils__/twoServers';
import { saveVerified } from './saveData';

it('does not accept a damaged copy as saved', async () => {
  const context = twoServersContext();
  context.gateway.save = async function* save() {
    yield Buffer.from('not an archive');
  };
  context.backups = {
    save: (_hold, _name, bytes, verify) => verify(bytes).then(() => ({})),
  };
  await expect(
    saveVerified(
      context,
      { target: servers[0], content: 'snapshot' },
      { name: 'db-0.snap', expected: 'snapshot' },
    ),
  ).rejects.toThrow(/failed verification.* data is unchanged\. Try again\.$/);
});
