import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { TimelineRecorder } from '../history/timeline/TimelineRecorder';
import { ViewerTracker } from '../probe/ViewerTracker';
import { DefaultFleetWatcher } from '../watch/DefaultFleetWatcher';
import { AppLookup } from './AppLookup';
import { AppStore } from './AppStore';
import { FleetController } from './FleetController';

jest.setTimeout(60_000);

/** Serves namespaces separately, and fails or cuts watches on demand. */
class FaultyGateway extends FakeGateway {
  fault: (namespace?: string) => GatewayError | undefined = () => undefined;
  #cut = new AbortController();

  cutWatches() {
    this.#cut.abort();
    this.#cut = new AbortController();
  }

  async list(name, resource, options) {
    const error = this.#faultOf(resource, options.namespace);
    if (error) throw error;
    const list: any = await super.list(name, resource, options);
    const items = list.items.filter(({ metadata }) =>
      [undefined, metadata.namespace].includes(options.namespace),
    );
    return { ...list, items };
  }

  async *watch(name, resource, options) {
    const error = this.#faultOf(resource, options.namespace);
    if (error) throw error;
    const cut = this.#cut.signal;
    const signal = AbortSignal.any([options.signal, cut]);
    yield* super.watch(name, resource, { ...options, signal });
    if (cut.aborted) throw new GatewayError('unreachable', 'Connection reset.');
  }

  #faultOf(resource, namespace) {
    const isEssential = ['pods', 'statefulsets'].includes(resource);
    return isEssential ? this.fault(namespace) : undefined;
  }
}

const forbidden = new GatewayError('forbidden', 'Access denied');
const down = new GatewayError('unreachable', 'No route.');
const refIn = (namespace, name = 'web') => ({
  cluster: 'one',
  namespace,
  name,
});

let clock: ManualClock;
let gateway: FaultyGateway;
let fleet: DefaultFleetWatcher;
let clusters: FleetController;
let lookup: AppLookup;
let store: AppStore;

async function pass(ms: number) {
  for (let passed = 0; passed < ms; passed += 250) {
    await clock.advance(250);
    await new Promise(resolve => setImmediate(resolve));
  }
}

/** Starts with the app `web` in the namespaces a, b and unlisted. */
async function start(fault: FaultyGateway['fault'] = () => undefined) {
  clock = new ManualClock();
  gateway = new FaultyGateway();
  gateway.fault = fault;
  for (const namespace of ['a', 'b', 'unlisted']) {
    const move = raw =>
      JSON.parse(
        JSON.stringify(raw)
          .replaceAll('"course"', `"${namespace}"`)
          .replaceAll('"uid":"', `"uid":"${namespace}-`),
      );
    gateway.put('statefulsets', move(rawStatefulSet('web')));
    gateway.put('pods', move(rawPod('web', 0)));
  }
  const logger = mockServices.logger.mock();
  logger.child.mockReturnValue(logger);
  const config = new ConfigReader({
    statefulApps: { clusters: [{ name: 'one', namespaces: ['a', 'b'] }] },
  });
  store = new AppStore(clock);
  fleet = DefaultFleetWatcher.create({ gateway, clock, logger, config });
  clusters = new FleetController({
    ...{ fleet, gateway, clock, logger, apps: store },
    history: {
      load: async () => ({ changes: [], incarnations: {} }),
      save: async () => {},
    } as any,
    timeline: {
      subscribe: () => () => {},
      observe: () => {},
      last: () => undefined,
      close: () => {},
    } as unknown as TimelineRecorder,
    viewers: new ViewerTracker(clock),
    repairs: () => ({}),
  });
  lookup = new AppLookup({ store, clusters, inputs: clusters });
  await pass(15_000);
}

const verdictIn = namespace => lookup.record(refIn(namespace)).view.verdict;
const podsForRepairIn = namespace =>
  lookup
    .inputsOf(refIn(namespace))
    .freshness.find(({ resource }) => resource === 'pods')?.state;

afterEach(async () => {
  clusters.stop();
  await fleet.stop();
});

describe('with namespace-scoped credentials', () => {
  const only =
    (...allowed) =>
    namespace =>
      allowed.includes(namespace) ? undefined : forbidden;

  it('confines a forbidden namespace to its own apps', async () => {
    await start(only('a'));
    expect(verdictIn('a').state).toBe('healthy');
    expect(lookup.record(refIn('a')).view.notLive).toEqual([]);
    expect(podsForRepairIn('a')).toBe('live');
    expect(clusters.isLoading()).toBe(false);
    expect(clusters.status('one')).toMatchObject({
      state: 'partial',
      message: expect.stringMatching(/namespace b;.*Access denied/),
    });
  });

  it('reports an app as missing only in a namespace that it can read', async () => {
    await start(only('a'));
    expect(() => lookup.record(refIn('a', 'other'))).toThrow(
      expect.objectContaining({ name: 'NotFoundError' }),
    );
    expect(() => verdictIn('b')).toThrow(/Access denied.*in namespace b/);
    expect(() => verdictIn('unlisted')).toThrow(/add unlisted to/);
  });

  it('keeps the apps of a namespace as unknown until access returns', async () => {
    await start(only('a', 'b'));
    gateway.fault = only('a');
    gateway.cutWatches();
    await pass(2_000);
    expect(verdictIn('a').state).toBe('healthy');
    expect(verdictIn('b')).toMatchObject({
      state: 'unknown',
      reason: 'Unreadable',
      next: { sentence: expect.stringContaining('namespace b') },
    });
    expect(podsForRepairIn('b')).toBe('forbidden');
    gateway.fault = only('a', 'b');
    await pass(10_000);
    expect(verdictIn('b').state).toBe('healthy');
  });

  it('falls back to the listed namespaces when cluster-wide access is revoked', async () => {
    await start();
    gateway.fault = only('a', 'b');
    gateway.cutWatches();
    await pass(5_000);
    expect(verdictIn('a').state).toBe('healthy');
    expect(verdictIn('unlisted').reason).toBe('Unreadable');
  });

  it('drops the apps of unlisted namespaces if cluster-wide access stays revoked', async () => {
    await start();
    const removals: string[] = [];
    store.subscribe(change => {
      if (change.type === 'removed') removals.push(change.reason);
    });
    const namespaces = () =>
      [...store.records()].map(({ view }) => view.ref.namespace).sort();
    gateway.fault = only('a', 'b');
    gateway.cutWatches();
    await pass(9 * 60_000);
    expect(namespaces()).toEqual(['a', 'b', 'unlisted']);

    await pass(2 * 60_000);
    expect(namespaces()).toEqual(['a', 'b']);
    expect(removals).toEqual([
      expect.stringMatching(/no longer watched\. .*add unlisted to/),
    ]);
    expect(verdictIn('a').state).toBe('healthy');

    gateway.fault = () => undefined;
    await pass(10 * 60_000);
    expect(verdictIn('unlisted').state).toBe('healthy');
  });

  it('does not age the data of one namespace because another is stale', async () => {
    await start(only('a', 'b'));
    gateway.fault = namespace =>
      namespace === 'b' ? down : only('a')(namespace);
    gateway.cutWatches();
    await pass(10_000);
    const age = namespace =>
      clock.now() - Date.parse(clusters.asOf('one', namespace));
    expect([age('a'), age('b')]).toEqual([0, 10_000]);
  });

  it('lists the apps of other namespaces if one was never read', async () => {
    await start(namespace => (namespace === 'b' ? down : only('a')(namespace)));
    expect(verdictIn('a').state).toBe('healthy');
  });
});

describe('a watch that is cut', () => {
  async function cut() {
    gateway.fault = () => down;
    gateway.cutWatches();
    await pass(250);
  }

  it('changes no status if it reconnects within seconds, but is stale for repairs', async () => {
    await start();
    const { view } = lookup.record(refIn('a'));
    await cut();
    expect(podsForRepairIn('a')).toBe('stale');
    gateway.fault = () => undefined;
    for (let step = 0; step < 40; step++) {
      expect(lookup.record(refIn('a')).view.revision).toBe(view.revision);
      expect(clusters.status('one')?.state).toBe('live');
      await pass(250);
    }
    expect(podsForRepairIn('a')).toBe('live');
  });

  it('is stale since the cut if it stays down', async () => {
    await start();
    const since = new Date(clock.now()).toISOString();
    await cut();
    await pass(6_000);
    expect(verdictIn('a').reason).toBe('Unreadable');
    expect(clusters.status('one')?.notLive).toContainEqual(
      expect.objectContaining({ resource: 'pods', state: 'stale', since }),
    );
  });

  it('gets no grace period if it keeps breaking', async () => {
    await start();
    gateway.cutWatches();
    await pass(2_000);
    await cut();
    expect(clusters.status('one')?.state).toBe('stale');
  });
});
