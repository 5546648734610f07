import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { actionContext } from '../../__testUtils__/actionContext';
import { takeBackup } from './takeBackup';

const fail = () => Promise.reject(new GatewayError('forbidden', 'Denied.'));

it('stops a change if its safety backup fails', async () => {
  const context = actionContext();
  context.restoreSource = { taker: { take: fail } };
  await expect(takeBackup({}, context)).rejects.toThrow(
    'backup failed: Denied.',
  );
});
