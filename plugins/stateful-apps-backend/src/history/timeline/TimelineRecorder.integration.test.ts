import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import { eventually } from '../../gateway/__testUtils__/gatewayUtils';
import { openDatabase } from '../../lib/database/openDatabase';
import { TimelineUpdate } from '../../status/sources';
import { DatabaseTimelineStore } from './DatabaseTimelineStore';
import { TimelineRecorder } from './TimelineRecorder';
import { TimelineStore } from './TimelineStore';

const BEFORE = () => loadFixture('web-two-identities');
const { ref: REF } = BEFORE();

/** The same app with its last pod replaced. */
function after(uid = 'new'): AppInputs {
  const inputs = BEFORE();
  inputs.pods[1].uid = uid;
  return inputs;
}

jest.setTimeout(60_000);

describe('TimelineRecorder', () => {
  const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
  const logger = mockServices.logger.mock();
  let store: TimelineStore;

  /** A replica of the backend that has just started. */
  function replica() {
    const recorder = new TimelineRecorder({ store, logger });
    const news: TimelineUpdate[] = [];
    recorder.subscribe(it => news.push(it));
    const observe = (inputs: AppInputs) =>
      recorder.observe(inputs, assessApp(inputs, 1));
    return {
      keeper: recorder,
      observe,
      /** The reasons of the entries that it saved first. */
      told: () => news.flatMap(it => it.entries.map(({ reason }) => reason)),
      async loaded() {
        observe(BEFORE());
        await eventually(() => news.length > 0, 'the timeline is loaded');
        observe(BEFORE());
      },
    };
  }

  async function kept(): Promise<string[]> {
    const { items } = await store.list(REF, { limit: 100 });
    return items.map(({ reason }) => reason);
  }

  beforeEach(async () => {
    jest.clearAllMocks();
    const knex = await databases.init('SQLITE_3');
    store = new DatabaseTimelineStore(
      await openDatabase(
        mockServices.database({ knex, migrations: { skip: false } }),
      ),
    );
  });

  it('finds what changed while the backend was down', async () => {
    const first = replica();
    await first.loaded();
    await eventually(
      async () => (await store.load(REF)).marks.size > 0,
      'the first observation is kept',
    );
    const second = replica();
    second.observe(after());
    await eventually(() => second.keeper.last(REF) > 0, 'it is loaded');
    second.observe(after());
    await eventually(
      () => second.told().includes('PodReplaced'),
      'the new pod is told',
    );
    expect(await kept()).toContain('PodReplaced');
  });

  it('saves an observation that arrives before the timeline is loaded', async () => {
    replica().observe({ ...BEFORE(), incarnations: {} });
    await eventually(async () => (await kept()).length > 0, 'it is saved');
    expect(await kept()).toEqual([assessApp(BEFORE(), 1).verdict.reason]);
  });

  it('publishes each change from one of two backend replicas, and both see it', async () => {
    const both = [replica(), replica()];
    for (const each of both) await each.loaded();
    await eventually(
      () => both.every(it => it.keeper.last(REF) > 0),
      'both know the first entry',
    );
    const last = both[0].keeper.last(REF);
    for (const each of both) each.observe(after());
    await eventually(
      () => both.every(it => it.keeper.last(REF) > last),
      'both know of the new pod',
    );
    const told = both.flatMap(it => it.told());
    expect(told.filter(it => it === 'PodReplaced')).toHaveLength(1);
    expect((await kept()).filter(it => it === 'PodReplaced')).toHaveLength(1);
  });

  it('continues during a database outage, logs it once, and saves afterwards', async () => {
    const { observe, loaded, told } = replica();
    await loaded();
    await eventually(async () => (await kept()).length > 0, 'it is kept');
    const keep = jest
      .spyOn(store, 'keep')
      .mockRejectedValue(new Error('No database.'));
    observe(after('b'));
    await eventually(() => keep.mock.calls.length > 0, 'it tries');
    observe(after('c'));
    observe(after('c'));
    keep.mockRestore();
    await eventually(() => {
      observe(after('c'));
      return told().filter(it => it === 'PodReplaced').length === 2;
    }, 'both new pods are told');
    expect(logger.warn).toHaveBeenCalledTimes(1);
    expect(logger.warn.mock.calls[0][0]).toMatch(/^Timelines cannot be/);
    await eventually(
      () => logger.info.mock.calls.length === 1,
      'it says that it works again',
    );
  });

  it("records a user's action, even on an app that does not exist", async () => {
    const { keeper: recorder, told } = replica();
    await recorder.record(REF, {
      at: '2026-12-17T10:00:00.000Z',
      lane: 'action',
      reason: 'AppDeleted',
      sentence: 'The app was deleted: 4 objects.',
      initiator: 'user:default/ada',
      evidence: [],
    });
    expect(told()).toEqual(['AppDeleted']);
    expect(await kept()).toEqual(['AppDeleted']);
  });
});
