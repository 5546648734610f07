import { quorumLostInputs } from '@stateful-apps/backstage-plugin-common/testUtils';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { actionContext } from '../__testUtils__/actionContext';
import { checkImage } from './change/checkImage';
import { proveImage } from './change/proveImage';
import { assertClusterAccess, findForbidden } from './clusterAccess';
import { LockLostError } from './journal/RepairJournal';
import { LockCheckingGateway } from './lock/LockCheckingGateway';
import { checkRestore, takeSafetyBackup } from './restore/prepare';
import { takeBackup } from './volumes/takeBackup';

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

  it.each([
    ['configuration', checkImage, action],
    [
      'backup',
      proveImage,
      {
        ...action,
        type: 'prove-image',
        server: { pod: 'db-0', container: 'main' },
        versions: ['1.14.0'],
      },
    ],
  ])(
    'fails if the pod that tests the %s is refused',
    async (_, handler, step) => {
      context.gateway.createObject = fail;
      await expect(handler(step, context)).rejects.toThrow(
        /failed its test.*Denied/,
      );
    },
  );
});

it.each([
  ['a change', takeBackup],
  ['a restore', takeSafetyBackup],
])('stops %s if its safety backup fails', async (_, handler) => {
  context.restoreSource = { taker: { take: fail } };
  await expect(handler({}, context)).rejects.toThrow('backup failed: Denied.');
});

it('does not mark a backup as damaged if its store fails', async () => {
  context.restoreSource = {
    repository: { find: async () => ({}), verify: fail },
  };
  await expect(checkRestore({ backup: 'b' }, context)).rejects.toThrow(
    'Denied.',
  );
  expect(context.note).not.toHaveBeenCalled();
});

it.each(['run', 'load', 'createObject', 'patchObject', 'deleteObject'])(
  'does not call %s after the lock is lost',
  async method => {
    const inner = { [method]: jest.fn() };
    const confirm = jest.fn();
    const gateway = new LockCheckingGateway(inner, confirm);
    await gateway[method]();
    confirm.mockRejectedValue(new LockLostError('Lost.'));
    await expect(gateway[method]()).rejects.toThrow('Lost.');
    expect(inner[method]).toHaveBeenCalledTimes(1);
  },
);

describe('the RBAC check', () => {
  const inputs = quorumLostInputs();
  const plan = { steps: [{ action: { type: 'save-data' } }] };

  it('refuses a role that omits one pod', async () => {
    const without = pod => {
      const reviewAccess = async (_, { subresource, name }) => ({
        allowed: !subresource || (name !== undefined && name !== pod),
      });
      return findForbidden({ reviewAccess }, inputs.ref, inputs, plan);
    };
    expect(await without('other-0')).toBeUndefined();
    expect(await without(inputs.pods[0].name)).toMatch('pods/exec');
  });

  it('refuses if the access review fails', async () => {
    await expect(
      assertClusterAccess({ reviewAccess: fail }, inputs.ref, inputs, plan),
    ).rejects.toThrow('Denied. Nothing was changed.');
  });
});
