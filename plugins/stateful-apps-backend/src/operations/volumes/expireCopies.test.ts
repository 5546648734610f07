import { mockServices } from '@backstage/backend-test-utils';
import { COPY_KEYS } from '@stateful-apps/backstage-plugin-common/internal';
import { systemClock } from '../../lib/clock';
import { expireCopies } from './expireCopies';

const HOUR = 3_600_000;
const labels = { [COPY_KEYS.of]: 'db' };

let shutdown: AbortController;

beforeEach(() => {
  jest.useFakeTimers();
  shutdown = new AbortController();
});

afterEach(() => {
  shutdown.abort();
  jest.useRealTimers();
});

/** Starts the expiry beside a new copy with two PVCs, and returns the gateway's deletion. */
function start({ namespace = 'shop', pod = {} } = {}) {
  const claim = {
    namespace,
    labels,
    creationTimestamp: new Date().toISOString(),
    owner: { kind: 'Pod', name: 'db-copy', uid: 'copy' },
  };
  const store = { all: () => [claim, claim] };
  let metadata = { name: 'db-copy', namespace, uid: 'copy', labels, ...pod };
  const deleteObject = jest.fn(async () => {
    metadata = { ...metadata, deletionTimestamp: new Date().toISOString() };
  });
  void expireCopies(
    {
      fleet: { clusters: () => new Map([['one', { watcher: { store } }]]) },
      repairGateway: { getObject: async () => ({ metadata }), deleteObject },
      settings: { clusters: new Map([['one', ['shop']]]) },
      clock: systemClock,
      logger: mockServices.logger.mock(),
    },
    shutdown.signal,
  );
  return deleteObject;
}

it('deletes the pod once, after 24 hours', async () => {
  const deleteObject = start();
  await jest.advanceTimersByTimeAsync(24 * HOUR - 1);
  expect(deleteObject).not.toHaveBeenCalled();
  await jest.advanceTimersByTimeAsync(HOUR);
  expect(deleteObject.mock.calls).toEqual([
    [
      { cluster: 'one', namespace: 'shop', resource: 'pods', name: 'db-copy' },
      expect.objectContaining({ uid: 'copy' }),
    ],
  ]);
});

it('tries again after a failure', async () => {
  const deleteObject = start().mockRejectedValueOnce(new Error('Down.'));
  await jest.advanceTimersByTimeAsync(25 * HOUR);
  expect(deleteObject).toHaveBeenCalledTimes(2);
});

it.each([
  ['where repairs are disabled', { namespace: 'other' }],
  ['that is no copy', { pod: { labels: {} } }],
  ['that only has the name of the expired one', { pod: { uid: 'later' } }],
])('keeps a pod %s', async (_, options) => {
  const deleteObject = start(options);
  await jest.advanceTimersByTimeAsync(25 * HOUR);
  expect(deleteObject).not.toHaveBeenCalled();
});
