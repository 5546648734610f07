import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { actionContext } from '../../__testUtils__/actionContext';
import { checkImage } from './checkImage';

const fail = () => Promise.reject(new GatewayError('forbidden', 'Denied.'));

let context;
beforeEach(() => {
  context = actionContext();
});

describe('a new image', () => {
  const action = {
    type: 'check-image',
    rescuePod: 'scratch',
    container: 'main',
    image: 'consul:1.15',
    withConfig: true,
  };

  function check(state, changes) {
    context.gateway.createObject = async () => {
      context.objects.scratch = {
        status: { containerStatuses: [{ name: 'main', state }] },
      };
    };
    return checkImage({ ...action, ...changes }, context);
  }

  it('passes if Consul starts', async () => {
    const message = 'Unsupported watch type: stateful-apps-stop';
    expect(await check({ terminated: { message } })).toMatch('Consul started');
  });

  it.each([
    [
      'rejects the configuration',
      { message: '==> invalid config key ui' },
      'does not start',
    ],
    ['prints nothing', { reason: 'OOMKilled' }, 'did not run'],
  ])('fails if Consul %s', async (_, terminated, message) => {
    await expect(check({ terminated })).rejects.toThrow(message);
  });

  it('fails if it cannot be pulled', async () => {
    await expect(
      check({ waiting: { reason: 'ImagePullBackOff' } }, { withConfig: false }),
    ).rejects.toThrow('cannot be pulled');
  });

  it('fails if the pod that tests the configuration is refused', async () => {
    context.gateway.createObject = fail;
    await expect(checkImage(action, context)).rejects.toThrow(
      /failed its test.*Denied/,
    );
  });
});
