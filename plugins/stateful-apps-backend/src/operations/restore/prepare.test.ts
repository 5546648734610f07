import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { actionContext } from '../../__testUtils__/actionContext';
import { checkRestore, takeSafetyBackup } from './prepare';

const fail = () => Promise.reject(new GatewayError('forbidden', 'Denied.'));

it('stops a restore if its safety backup fails', async () => {
  const context = actionContext();
  context.restoreSource = { taker: { take: fail } };
  await expect(takeSafetyBackup({}, context)).rejects.toThrow(
    'backup failed: Denied.',
  );
});

it('does not mark a backup as damaged if its store fails', async () => {
  const context = actionContext();
  context.restoreSource = {
    repository: { find: async () => ({}), verify: fail },
  };
  await expect(checkRestore({ backup: 'b' }, context)).rejects.toThrow(
    'Denied.',
  );
  expect(context.note).not.toHaveBeenCalled();
});
