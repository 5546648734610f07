import { STATUS_MARK, UNKNOWN_SINCE_MARK } from '@stateful-apps/engine/history';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { DatabaseTimelineStore } from '../history/timeline/DatabaseTimelineStore';
import { toRow } from '../operations/journal/rows';

jest.setTimeout(120_000);

let stage;
let ref;
beforeAll(async () => {
  stage = await BackupDriver.start({ data: 'claim' });
  ref = { cluster: 'practice', namespace: 'course', name: stage.set };
});
afterAll(() => stage.stop());

const now = () => new Date(stage.now()).toISOString();
const states = async () =>
  (await stage.api('/timeline')).body.items.flatMap(it => it.state ?? []);

/** Stores an approved operation while no backend runs, and starts one. */
async function takeOver(id, change = run => run) {
  const { body: plan } = await stage.api(
    '/repair-plan?repair=restart-pod&ordinal=1',
  );
  await stage.backends[0].stop();
  const run = {
    id,
    ref,
    plan,
    state: 'running',
    request: { repair: 'restart-pod', ordinal: 1 },
    setUid: stage.world.store.get('statefulsets', 'course', stage.set).metadata
      .uid,
    approvedBy: 'user:default/guest',
    approvedAt: now(),
    reason: 'A test.',
    isCancelled: false,
  };
  await stage
    .knex('repairs')
    .insert({ ...toRow(change(run)), fence: 0, beats: 0 });
  await stage.addBackend();
}

it('corrects the status that a cut-off replica stored, once', async () => {
  const storeUnknown = (was, reason) => {
    const value = `unknown ${reason}`;
    const entry = {
      at: now(),
      lane: 'verdict',
      state: 'unknown',
      was,
      reason,
      sentence: 'Unknown.',
      evidence: [],
    };
    return new DatabaseTimelineStore(stage.knex).keep(ref, {
      marks: new Map([
        [STATUS_MARK, value],
        [UNKNOWN_SINCE_MARK, now()],
      ]),
      changes: [{ mark: STATUS_MARK, value, entry }],
      seenAt: now(),
    });
  };
  await storeUnknown('healthy', 'ApiServerSlow');
  await stage.pass(65_000);
  await storeUnknown('unknown', 'Unreadable');
  await stage.backends[0].stop();
  await stage.addBackend();
  await stage.verdict('Healthy');

  expect(await states()).toEqual(['healthy', 'unknown', 'healthy']);
});

it('runs an operation that it takes over before its first probes', async () => {
  const { runtime, clock } = stage.world;
  const { proxy } = runtime;
  await takeOver('early', run => {
    runtime.proxy = async (...request) => {
      await new Promise(resolve => clock.after(4_000, resolve));
      runtime.proxy = proxy;
      return proxy(...request);
    };
    return run;
  });
  const ended = await stage.until(() =>
    stage.knex('repairs').whereNot({ state: 'running' }).first(),
  );

  expect(ended.state).toBe('done');
});

it('measures no deadline while the API server is silent', async () => {
  const { faults } = stage.cluster;
  await stage.act({ kind: 'delete-pods', pods: ['web-1'], graceSeconds: 10 });
  await stage.pass(20, 1);
  const ends = [
    faults.stallWatches(),
    faults.onRequests({ matches: {}, status: 504 }),
  ];
  const state = async () =>
    (await stage.api('', undefined, { app: 'web' })).body.verdict.state;
  const seen = new Set();
  for (let seconds = 0; seconds < 85; seconds += 5) {
    await stage.pass(5_000);
    seen.add(await state());
  }
  for (const end of ends) end();

  expect([...seen]).toEqual(['unknown']);
  await stage.until(async () => (await state()) === 'healthy');
});

it('shows an operation of a later release, and leaves it alone', async () => {
  await stage.verdict('Healthy');
  await takeOver('later', run => {
    run.plan.steps.at(-1).action = { type: 'defragment' };
    return { ...run, request: { repair: 'defragment' } };
  });
  await stage.pass(40_000);

  expect(
    await stage.knex('repairs').where({ id: 'later' }).first(),
  ).toMatchObject({ state: 'running', holder: null, fence: 0 });
  expect((await stage.api('')).body.operation.id).toBe('later');
  expect((await stage.api('/repairs')).status).toBe(200);
});
