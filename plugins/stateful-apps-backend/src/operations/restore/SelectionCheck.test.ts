import { planRestore } from '@stateful-apps/engine/operations';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import {
  buildSnapshot,
  keyRecord,
  streamOf,
} from '../../__testUtils__/snapshots';
import { SelectionCheck } from './SelectionCheck';

const inputs = loadFixture('consul-healthy');
const backup = { id: 'b', createdAt: inputs.now, consul: {} };
const INTACT = expect.stringContaining('file is intact');
const MATCH = expect.stringContaining('any key matches');

async function* snapshotOf(keys: string[]) {
  yield* streamOf(await buildSnapshot(keys.map(key => keyRecord(key, 'x'))));
}

function rig() {
  const time = { now: 0 };
  const readLive = jest.fn(() => snapshotOf(['both/a', 'live/a']));
  const check = new SelectionCheck(
    { elapsed: () => time.now },
    { repository: { read: () => snapshotOf(['both/a', 'saved/a']) }, readLive },
  );
  const plan = selection =>
    check.addTo(planRestore(inputs, selection, backup), inputs, backup);
  return { time, readLive, plan };
}

afterEach(() => jest.restoreAllMocks());

it.each([
  [{ prefix: 'Both/' }, 'starts with the prefix'],
  [{ keys: ['both', 'live/'] }, 'any of the selected keys'],
])('refuses %j, which matches no key', async (selection, sentence) => {
  const plan = await rig().plan(selection);
  expect(plan).toMatchObject({ refusedBy: 'Applies', steps: [] });
  expect(plan.guards[0].sentence).toContain(sentence);
});

it.each([
  [{ prefix: 'both/' }, 0],
  [{ keys: ['absent', 'saved/a'] }, 0],
  [{ prefix: 'live/' }, 1],
])('accepts %j, with %i snapshots of Consul', async (selection, snapshots) => {
  const { plan, readLive } = rig();
  const { refusedBy, notChecked } = await plan(selection);
  expect([refusedBy, notChecked]).toEqual([undefined, [INTACT]]);
  expect(readLive).toHaveBeenCalledTimes(snapshots);
});

it('leaves the check to the run if the live keys cannot be read', async () => {
  const { plan, readLive } = rig();
  readLive.mockImplementation(() => {
    throw new Error('No cluster leader');
  });
  const { refusedBy, notChecked } = await plan({ prefix: 'none/' });
  expect(refusedBy).toBeUndefined();
  expect(notChecked).toEqual([INTACT, MATCH]);
});

it('reuses a result for ten times as long as it took', async () => {
  const { plan, readLive, time } = rig();
  readLive.mockImplementationOnce(() => {
    time.now += 1_000;
    return snapshotOf([]);
  });
  await plan({ prefix: 'live/' });
  time.now += 9_999;
  expect((await plan({ prefix: 'live/' })).refusedBy).toBe('Applies');
  time.now += 1;
  expect((await plan({ prefix: 'live/' })).refusedBy).toBeUndefined();
});

it('does not wait for slow snapshots, and reads two at most', async () => {
  const { plan, readLive } = rig();
  const limits: AbortController[] = [];
  jest.spyOn(AbortSignal, 'timeout').mockImplementation(() => {
    limits.push(new AbortController());
    return limits.at(-1).signal;
  });
  let arrive;
  const arrived = new Promise(resolve => (arrive = resolve));
  readLive.mockImplementation(async function* slowly() {
    await arrived;
    yield* snapshotOf([]);
  });
  const plans = ['x', 'x', 'y', 'z'].map(prefix => plan({ prefix }));
  for (const limit of limits) limit.abort();
  for (const { notChecked } of await Promise.all(plans))
    expect(notChecked).toEqual([INTACT, MATCH]);
  const later = ['x', 'y'].map(prefix => plan({ prefix }));
  arrive();
  for (const { refusedBy } of await Promise.all(later))
    expect(refusedBy).toBe('Applies');
  expect(readLive).toHaveBeenCalledTimes(2);
});
