import { eventually } from '../gateway/__testUtils__/gatewayUtils';
import { pod, statefulSet } from '../gateway/__testUtils__/objects';
import { WatchHarness } from './__testUtils__/WatchHarness';

// Real sockets are slow on a busy host.
jest.setTimeout(60_000);

let rig: WatchHarness;

beforeAll(async () => {
  rig = await WatchHarness.start();
});
afterEach(() => rig.reset());
afterAll(() => rig.stop());

function unlabelled(object, changes = {}) {
  const metadata = { ...object.metadata, labels: {}, ...changes };
  return { ...object, metadata };
}

function ready(object) {
  const conditions = [{ type: 'Ready', status: 'True' }];
  return { ...object, status: { ...object.status, conditions } };
}

function putApp(name = 'web', namespace = 'course', pods = [0, 1, 2]) {
  const set = statefulSet(name);
  set.metadata.namespace = namespace;
  rig.api.put('statefulsets', set);
  for (const ordinal of pods) {
    rig.api.put('pods', ready(pod(name, ordinal, { namespace })));
  }
}

function putEvent(name, type, namespace = 'course') {
  const involvedObject = { kind: 'Pod', name: 'web-0', uid: 'web-0-uid' };
  const metadata = { name, namespace, uid: name };
  rig.api.put('events', { metadata, involvedObject, type, reason: 'Pulling' });
}

/** Steps the clock until a condition holds that needs both timers and sockets. */
function until(holds, what, stepMs = 20) {
  return eventually(async () => {
    if (!holds()) await rig.clock.advance(stepMs);
    return holds();
  }, what);
}

const ALL = ['web-0-uid', 'web-1-uid', 'web-2-uid'];
const lookups = () => rig.api.seen.flatMap(({ name }) => name ?? []);
const eventUids = () =>
  [...rig.watcher.store.all('events')].map(({ uid }) => uid).sort();
const stateOf = (resource, scope) =>
  rig.watcher.freshness(scope).find(it => it.resource === resource)!;
const shownPods = () =>
  stateOf('pods', { namespace: 'course', ignoreReconnects: true });

describe('a cluster with other workloads', () => {
  it('sends neither their pods, nor their normal events, nor their EndpointSlices', async () => {
    putApp();
    rig.api.put('pods', unlabelled(pod('other', 7), { ownerReferences: [] }));
    putEvent('normal', 'Normal');
    putEvent('warning', 'Warning');
    for (const [name, labels] of [
      ['headless', { 'service.kubernetes.io/headless': '' }],
      ['other', {}],
    ] as const) {
      const metadata = { name, namespace: 'course', uid: name, labels };
      rig.api.put('endpointslices', { metadata, endpoints: [] });
    }
    await rig.watchLive();
    await rig.becomes('events', 'live');
    await rig.becomes('endpointslices', 'live');
    await rig.clock.advance(100);

    expect(rig.podUids()).toEqual(ALL);
    expect(eventUids()).toEqual(['warning']);
    expect([...rig.watcher.store.all('endpointslices')]).toMatchObject([
      { name: 'headless' },
    ]);
    expect(lookups()).toEqual([]);
    expect(rig.api.count('list', 'events')).toBe(1);
  });

  it('relists quiet events only when their watch cannot be resumed', async () => {
    await rig.watchLive();
    await rig.becomes('events', 'live');
    const reopen = async (afterMs: number) => {
      const before = rig.api.count('watch', 'events');
      await rig.clock.advance(afterMs);
      rig.api.endWatches('events');
      await eventually(
        () =>
          rig.api.count('watch', 'events') > before &&
          rig.api.openWatches('events') === 1,
        'a new watch',
      );
    };

    await reopen(200_000);
    expect(rig.api.count('list', 'events')).toBe(1);
    await reopen(100_000);
    expect(rig.api.count('list', 'events')).toBe(2);
    expect(rig.freshness('events').state).toBe('live');
  });

  it('is read only in the configured namespaces', async () => {
    putApp();
    putApp('db', 'elsewhere');
    await rig.watchLive({ namespaces: ['course'], isLimited: true });
    await rig.becomes('nodes', 'live');

    expect(rig.podUids()).toEqual(ALL);
    const asked = rig.api.seen.filter(({ resource }) => resource === 'pods');
    expect(new Set(asked.map(it => it.namespace))).toEqual(new Set(['course']));
    expect(stateOf('pods', { namespace: 'elsewhere' }).message).toMatch(
      /is not watched.*--health-namespaces elsewhere.*statefulApps.watch/,
    );
  });
});

describe('a pod that leaves the watch', () => {
  beforeEach(async () => {
    putApp();
    await rig.watchLive();
    await rig.clock.advance(100);
  });

  const hasLabels = () =>
    'app' in rig.watcher.store.get('pods', 'web-1-uid')!.labels;

  it('stays while it only lacks the label, and goes when it is deleted', async () => {
    const stripped = rig.api.put('pods', unlabelled(pod('web', 1)));
    await eventually(() => !hasLabels(), 'the lookup');
    expect(rig.podUids()).toEqual(ALL);

    rig.api.remove('pods', stripped);
    await until(() => rig.podUids().length === 2, 'the deletion', 1_000);
    expect(rig.podUids()).toEqual(['web-0-uid', 'web-2-uid']);
  });

  it('stays if a relist lacks it', async () => {
    await rig.api.kill();
    await rig.becomes('pods', 'stale');
    rig.api.put('pods', unlabelled(pod('web', 1)));
    rig.api.remove('pods', pod('web', 2));
    rig.api.compactedTo = Number(rig.api.version);
    await rig.api.listen();

    await until(() => !hasLabels(), 'the relist', 500);
    await rig.hasPods('web-0-uid', 'web-1-uid');
    expect(hasLabels()).toBe(false);
  });

  it('is not looked up once its StatefulSet is deleted', async () => {
    rig.api.remove('statefulsets', statefulSet('web'));
    await eventually(
      () => rig.watcher.store.count('statefulsets') === 0,
      'the deletion',
    );
    for (const ordinal of [0, 1, 2])
      rig.api.remove('pods', pod('web', ordinal));
    await rig.hasPods();
    expect(lookups()).toEqual([]);
  });

  it('keeps its StatefulSet, and causes a relist, if a list lacks that', async () => {
    const { api, watcher } = rig;
    await api.kill();
    await rig.becomes('statefulsets', 'stale');
    api.remove('statefulsets', statefulSet('web'));
    api.compactedTo = Number(api.version);
    await api.listen();
    await until(() => api.count('list', 'statefulsets') >= 3, 'relists', 500);
    expect(watcher.store.count('statefulsets')).toBe(1);
    expect(rig.freshness('statefulsets').state).toBe('stale');

    api.put('statefulsets', statefulSet('web'));
    await until(
      () => rig.freshness('statefulsets').state === 'live',
      'live',
      500,
    );
    expect(watcher.store.count('statefulsets')).toBe(1);
  });

  it('is no longer polled once it has the label again', async () => {
    rig.api.put('pods', unlabelled(pod('web', 1)));
    await eventually(() => !hasLabels(), 'the lookup');
    rig.api.put('pods', pod('web', 1));
    await eventually(hasLabels, 'the label');
    await rig.clock.advance(60_000);
    rig.api.remove('pods', pod('web', 2));
    await rig.hasPods('web-0-uid', 'web-1-uid');

    expect(lookups()).toEqual(['web-1', 'web-2']);
  });

  it('is neither gone nor live while the lookup fails', async () => {
    rig.api.fault = ({ name }) => (name ? { status: 500 } : undefined);
    rig.api.remove('pods', pod('web', 1));
    await eventually(() => shownPods().state === 'partial', 'the failure');
    expect(shownPods().message).toMatch(
      /web-1.*cannot check whether it exists/,
    );
    expect(rig.podUids()).toEqual(ALL);

    rig.api.fault = undefined;
    await until(() => shownPods().state === 'live', 'the retry', 1_000);
    expect(rig.podUids()).toEqual(['web-0-uid', 'web-2-uid']);
  });

  it('is looked up no sooner than Retry-After allows', async () => {
    const headers = { 'Retry-After': '20' };
    rig.api.fault = ({ name }) => (name ? { status: 429, headers } : undefined);
    rig.api.remove('pods', pod('web', 1));
    await eventually(() => shownPods().state === 'partial', 'the failure');
    await rig.clock.advance(19_000);
    rig.api.fault = undefined;
    rig.api.remove('pods', pod('web', 2));

    await rig.hasPods('web-0-uid', 'web-1-uid');
    expect(lookups()).toEqual(['web-1', 'web-2']);
  });

  it('needs no answer once another pod has its name', async () => {
    rig.api.fault = ({ name }) => (name ? { status: 500 } : undefined);
    rig.api.remove('pods', pod('web', 1));
    await eventually(() => shownPods().state === 'partial', 'the failure');
    rig.api.put('pods', pod('web', 1, { uid: 'new' }));

    await rig.hasPods('web-0-uid', 'web-2-uid', 'new');
    expect(shownPods().state).toBe('live');
  });
});

describe('a replica without a pod', () => {
  const jobPod = () =>
    unlabelled(pod('web', 2, { uid: 'foreign' }), {
      ownerReferences: [
        { kind: 'Job', name: 'job', uid: 'job', controller: true },
      ],
    });

  it('is checked for a foreign pod with its name, also later', async () => {
    putApp('web', 'course', [0, 1]);
    await rig.watchLive();
    await until(() => lookups().length > 0, 'the first lookup');
    await eventually(() => rig.freshness('pods').state === 'live', 'its end');
    rig.api.put('pods', jobPod());
    rig.changes = [];

    await until(() => rig.podUids().includes('foreign'), 'the pod', 1_000);
    await rig.clock.advance(100);
    expect(rig.changes).toContainEqual(
      expect.objectContaining({ touched: new Set(['web-uid']) }),
    );
  });

  it('is not known to be gone after a start until it has been looked up', async () => {
    putApp('web', 'course', [0, 1]);
    rig.api.put('pods', unlabelled(pod('web', 2)));
    const gateway = Object.create(rig.stack.gateway);
    let answer!: () => void;
    const answered = new Promise<void>(resolve => (answer = resolve));
    gateway.watch = (...args: [any, any, any]) =>
      rig.stack.gateway.watch(...args);
    gateway.list = async (cluster, resource, options) => {
      if (options.fieldSelector?.startsWith('metadata.name')) await answered;
      return rig.stack.gateway.list(cluster, resource, options);
    };
    rig.watch({ gateway });
    await until(() => rig.freshness('pods').state === 'partial', 'the doubt');
    expect(shownPods().state).toBe('live');
    await rig.clock.advance(5_000);
    expect(shownPods().state).toBe('partial');

    answer();
    await rig.hasPods(...ALL);
    expect(rig.freshness('pods').state).toBe('live');
  });
});

describe('normal events', () => {
  const normalLists = () =>
    rig.api.seen.filter(
      ({ verb, url }) =>
        verb === 'list' &&
        url.searchParams.get('fieldSelector') === 'type!=Warning',
    );

  it('are watched only where, and only while, an app has a problem', async () => {
    putApp();
    putApp('db', 'elsewhere');
    putEvent('normal', 'Normal');
    putEvent('elsewhere', 'Normal', 'elsewhere');
    putEvent('warning', 'Warning');
    await rig.watchLive();
    await rig.becomes('events', 'live');

    rig.api.put('pods', pod('web', 0, { phase: 'Pending' }));
    await until(() => eventUids().includes('normal'), 'the list');
    putEvent('later', 'Normal');
    await eventually(() => eventUids().includes('later'), 'the watch');
    expect(eventUids()).toEqual(['later', 'normal', 'warning']);

    rig.api.put('pods', ready(pod('web', 0)));
    await until(() => eventUids().length === 1, 'the end', 10_000);
    expect(eventUids()).toEqual(['warning']);
  });

  it('are watched once a rescue pod, which no watch delivers, gets a warning', async () => {
    putApp();
    putEvent('normal', 'Normal');
    await rig.watchLive();
    await rig.becomes('events', 'live');
    rig.api.put('events', {
      metadata: { name: 'warning', namespace: 'course', uid: 'warning' },
      involvedObject: { kind: 'Pod', name: 'web-rescue', uid: 'rescue' },
      type: 'Warning',
      reason: 'FailedScheduling',
      lastTimestamp: new Date(rig.clock.now()).toISOString(),
    });
    await until(() => eventUids().includes('normal'), 'the list');
    expect(eventUids()).toEqual(['normal', 'warning']);
  });

  it('survive a relist of the warnings', async () => {
    putApp('web', 'course', [0]);
    putEvent('normal', 'Normal');
    await rig.watchLive();
    await until(() => eventUids().includes('normal'), 'the list');
    const isNormal = ({ resource, namespace }) =>
      resource === 'events' && namespace !== undefined;
    rig.api.fault = seen => (isNormal(seen) ? { status: 500 } : undefined);
    await rig.api.kill();
    putEvent('warning', 'Warning');
    rig.api.compactedTo = Number(rig.api.version);
    await rig.api.listen();

    await until(() => eventUids().includes('warning'), 'the relist', 500);
    await rig.becomes('events', 'live');
    expect(eventUids()).toEqual(['normal', 'warning']);
    expect(stateOf('events', { namespace: 'course' }).state).toBe('stale');
  });

  it('come from one watch if many namespaces need them', async () => {
    for (let index = 0; index < 51; index += 1) {
      putApp(`app${index}`, `team-${index}`, []);
    }
    putEvent('normal', 'Normal');
    await rig.watchLive();
    await until(() => eventUids().includes('normal'), 'the list');

    expect(normalLists().map(it => it.namespace)).toEqual([undefined]);
  });
});
