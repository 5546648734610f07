import { servers, twoServersContext } from './__testUtils__/twoServers';
import { checkRestorePath } from './restorePath';

it('requires the snapshotToken on every new server', async () => {
  const context = twoServersContext();
  context.gateway.run = async ({ pod }) => ({
    exitCode: 0,
    stdout: JSON.stringify({ token: { isConfigured: pod !== 'db-2' } }),
  });
  const check = (...pods) =>
    checkRestorePath(context, servers[0], {
      successors: pods.map(pod => ({ pod })),
    });
  await expect(check('db-1')).resolves.toBeUndefined();
  await expect(check('db-1', 'db-2')).rejects.toThrow('initial_management');
});
