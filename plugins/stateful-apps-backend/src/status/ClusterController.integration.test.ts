import { mockServices } from '@backstage/backend-test-utils';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  projectObject,
  RESOURCE_NAMES,
} from '@stateful-apps/backstage-plugin-common/internal';
import { cluster, FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { TimelineRecorder } from '../history/timeline/TimelineRecorder';
import { SlicedQueue } from '../lib/SlicedQueue';
import { MemberProber } from '../probe/MemberProber';
import { UsageReader } from '../probe/UsageReader';
import { ViewerTracker } from '../probe/ViewerTracker';
import { HistoryRecorder } from '../records/HistoryRecorder';
import { applyEvent } from '../watch/store/applyEvent';
import { DefaultClusterStore } from '../watch/store/DefaultClusterStore';
import { ClusterWatcher, StoreEvent } from '../watch/types';
import { AppStore } from './AppStore';
import { ClusterController } from './ClusterController';

const REF: AppRef = { cluster: 'one', namespace: 'course', name: 'web' };

/**
 * A store with one read that throws on demand, like a bug on unexpected facts.
 */
class FragileStore extends DefaultClusterStore {
  broken = false;

  budgetsIn(namespace: string) {
    if (this.broken) throw new TypeError('odd facts');
    return super.budgetsIn(namespace);
  }
}

describe('ClusterController', () => {
  const clock = new ManualClock();
  const store = new FragileStore();
  const apps = new AppStore(clock);
  const logger = mockServices.logger.mock();
  const viewers = new ViewerTracker(clock);
  const gateway = new FakeGateway();
  let controller: ClusterController;

  function put(resource: 'statefulsets' | 'pods', raw: object) {
    const facts = projectObject(resource, raw);
    const event = { type: 'upsert', resource, facts } as StoreEvent;
    const progressed = new Set<string>();
    const touched = applyEvent(store, event, progressed);
    controller?.touch(touched);
    controller?.advance(progressed);
  }

  beforeAll(() => {
    const version = { resourceVersion: '1' };
    for (const [resource, raw] of [
      ['statefulsets', rawStatefulSet('web')],
      ['pods', rawPod('web', 0)],
    ] as const) {
      put(resource, { ...raw, metadata: { ...raw.metadata, ...version } });
    }
    const watcher: Pick<ClusterWatcher, 'store' | 'freshness'> = {
      store,
      tools: { of: () => ({}) },
      snapshots: () => undefined,
      answeredAt: () => new Date(clock.now()).toISOString(),
      freshness: () =>
        RESOURCE_NAMES.map(resource => ({
          resource,
          state: 'live',
          since: '2026-11-22T10:00:00Z',
        })),
    };
    controller = new ClusterController({
      cluster: cluster('one'),
      watcher: watcher as ClusterWatcher,
      apps,
      history: new HistoryRecorder({
        store: {
          load: async () => ({ changes: [], incarnations: {} }),
          save: async () => {},
          list: async () => [],
          prune: async () => {},
        },
        logger,
      }),
      timeline: new TimelineRecorder({
        store: {
          load: async () => ({ marks: new Map(), last: 0 }),
          keep: async () => ({ news: [], last: 0 }),
          add: async () => 0,
          list: async () => ({ items: [] }),
          prune: async () => {},
        },
        logger,
      }),
      prober: onProbe =>
        new MemberProber({
          clock,
          viewers,
          ask: () => Promise.reject(new Error('Nobody is asked here.')),
          onProbe,
          onError: () => {},
        }),
      usage: onUsage =>
        new UsageReader({
          gateway,
          cluster: cluster('one'),
          clock,
          viewers,
          onUsage,
        }),
      repairs: () => ({}),
      clock,
      queue: new SlicedQueue(clock),
      logger,
    });
  });

  afterAll(() => controller.stop());

  const verdict = () => apps.get(REF)!.view.verdict;

  it('reports a failed assessment as unknown, logs it once, and retries', async () => {
    await clock.advance(1_000);
    expect(verdict().state).toBe('healthy');

    store.broken = true;
    controller.refresh();
    await clock.advance(1_000);
    expect(verdict()).toMatchObject({
      state: 'unknown',
      reason: 'AssessmentFailed',
      sentence: expect.stringMatching(/log/),
    });
    expect(apps.get(REF)).toMatchObject({
      summary: { state: 'unknown' },
      view: { identities: [], set: { replicas: 1 } },
    });
    await clock.advance(60_000);
    expect(logger.error).toHaveBeenCalledTimes(1);
    expect(logger.error).toHaveBeenCalledWith(
      expect.stringContaining('one/course/web'),
      expect.objectContaining({ message: 'odd facts' }),
    );

    store.broken = false;
    await clock.advance(10_000);
    expect(verdict().state).toBe('healthy');
    expect(logger.info).toHaveBeenCalledWith(
      'StatefulSet one/course/web can be assessed again.',
    );
  });

  describe('with a busy Patroni', () => {
    let ref: AppRef;
    let position = 0;

    function report(ordinal: number) {
      const raw = rawPod(ref.name, ordinal);
      const status = JSON.stringify({
        role: ordinal ? 'replica' : 'primary',
        replication_state: ordinal ? 'streaming' : undefined,
        state: 'running',
        timeline: 1,
        xlog_location: (position += 1),
      });
      const own = { resourceVersion: `${position}`, annotations: { status } };
      put('pods', { ...raw, metadata: { ...raw.metadata, ...own } });
    }

    /** Each round has the primary's report, and then that of these replicas. */
    async function play(rounds: number, replicas: number[]) {
      for (let round = 0; round < rounds; round += 1) {
        report(0);
        await clock.advance(5_000);
        replicas.forEach(report);
        await clock.advance(5_000);
      }
    }

    const stateOf = () => apps.get(ref)!.view.verdict.state;

    beforeEach(async () => {
      ref = { ...REF, name: `db${position}` };
      const raw = rawStatefulSet(ref.name, { replicas: 2 });
      const metadata = { ...raw.metadata, resourceVersion: '1' };
      [0, 1].forEach(report);
      put('statefulsets', { ...raw, metadata });
      await play(6, [1]);
    });

    afterEach(() => jest.restoreAllMocks());

    it.each([
      ['every second report', false, 5],
      ['each report of a viewed app', true, 10],
    ])('assesses %s', async (_, isViewed, least) => {
      if (isViewed) viewers.open(ref);
      const stored = jest.spyOn(apps, 'put');
      await play(10, [1]);
      const { length } = stored.mock.calls.filter(
        ([view]) => view.ref.name === ref.name,
      );
      expect(stateOf()).toBe('healthy');
      expect(length).toBeGreaterThanOrEqual(least);
      expect(length === least).toBe(!isViewed);
    });

    it.each([
      [0, 'continues', 3],
      [1, 'continues', 3],
      [0, 'stops writing', 0],
      [1, 'stops writing', 0],
    ])(
      'reports a replica that sticks after %i more rounds, if the primary %s',
      async (rounds, _, later) => {
        await play(rounds, [1]);
        const start = clock.elapsed();
        await play(1, []);
        expect(stateOf()).toBe('healthy');
        await play(later, []);
        await clock.advance(start + 40_500 - clock.elapsed());
        expect(stateOf()).toBe('healing');
      },
    );
  });
});
