import { LockLostError } from '../journal/RepairJournal';
import { ClientBlock } from './ClientBlock';

const run = {
  plan: {
    steps: [
      { action: { type: 'hold-clients', services: ['a', 'b'] } },
      { isPointOfNoReturn: true },
    ],
  },
  steps: [{ outcome: 'done' }, { startedAt: '2026-11-22T10:00:00Z' }],
};

let seconds;
let attempts;
let keeper;

beforeEach(() => {
  seconds = 0;
  attempts = { a: [], b: [] };
  keeper = new ClientBlock({
    clock: { elapsed: () => seconds * 1000 },
    signal: new AbortController().signal,
    onFailure: () => {},
  });
});

/** Calls the keeper once a second, while Service `a` cannot be blocked. */
async function pass(duration, reopened, error = new Error('Refused')) {
  const services = reopened.map(name => ({ name, selector: {} }));
  const block = async name => {
    attempts[name].push(seconds);
    if (name === 'a') throw error;
  };
  for (const end = seconds + duration; seconds < end; seconds++)
    await keeper.keep(run, { services }, block);
}

it('backs off for at most 15 seconds, and keeps trying', async () => {
  await pass(3600, ['a']);
  const pauses = attempts.a.slice(1).map((at, index) => at - attempts.a[index]);
  expect([pauses[0], Math.max(...pauses), pauses.at(-1)]).toEqual([1, 15, 15]);
  expect(attempts.a.at(-1)).toBeGreaterThanOrEqual(3600 - 15);
});

it('blocks another Service at once during a pause', async () => {
  await pass(100, ['a']);
  await pass(2, ['a', 'b']);
  expect(attempts.b).toEqual([100, 101]);
});

it('starts afresh once the Service has been blocked', async () => {
  await pass(100, ['a']);
  await pass(1, []);
  await pass(2, ['a']);
  expect(attempts.a.slice(-2)).toEqual([101, 102]);
});

it('stops if the lock is lost', async () => {
  await expect(pass(1, ['a'], new LockLostError('Lost'))).rejects.toThrow(
    'Lost',
  );
});
