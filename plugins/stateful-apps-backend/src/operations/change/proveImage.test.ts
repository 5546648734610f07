import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { actionContext } from '../../__testUtils__/actionContext';
import { proveImage } from './proveImage';

const fail = () => Promise.reject(new GatewayError('forbidden', 'Denied.'));

describe('a new image', () => {
  const action = {
    type: 'prove-image',
    rescuePod: 'scratch',
    container: 'main',
    image: 'consul:1.15',
    withConfig: true,
    server: { pod: 'db-0', container: 'main' },
    versions: ['1.14.0'],
  };

  it('fails if the pod that tests the backup is refused', async () => {
    const context = actionContext();
    context.gateway.createObject = fail;
    await expect(proveImage(action, context)).rejects.toThrow(
      /failed its test.*Denied/,
    );
  });
});
