import { advise } from '@stateful-apps/engine/recommendations';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { applyEvent } from '../watch/store/applyEvent';
import { DefaultClusterStore } from '../watch/store/DefaultClusterStore';
import { gatherInputs } from './gatherInputs';

const BEFORE = '2026-11-01T00:00:00Z';
const RENAMED = '2026-11-02T00:00:00Z';
const LATER = '2026-11-03T00:00:00Z';
const LABELS = { app: 'consul', release: 'shop' };

const recorded = loadFixture('consul-persistent-healthy');
let set;
let own;
let left;
let others;
let store;

const upsert = (resource, facts) =>
  applyEvent(store, { type: 'upsert', resource, facts });
const oldSet = () => ({ ...set, uid: 'old', name: 'consul-server' });

beforeEach(() => {
  set = {
    ...recorded.statefulSet,
    creationTimestamp: RENAMED,
    matchLabels: LABELS,
    templateLabels: LABELS,
  };
  own = { ...recorded.claims[0], labels: LABELS, creationTimestamp: RENAMED };
  left = {
    ...own,
    uid: 'left',
    name: 'data-consul-server-0',
    creationTimestamp: BEFORE,
  };
  others = [];
});

function recommendation() {
  store = new DefaultClusterStore();
  for (const it of [set, ...others]) upsert('statefulsets', it);
  for (const it of [own, left]) upsert('persistentvolumeclaims', it);
  const inputs = gatherInputs(set, {
    ref: recorded.ref,
    store,
    freshness: recorded.freshness,
    clock: { now: () => Date.parse(recorded.now) },
    probes: new Map(),
    usageOf: () => [],
    memory: { history: [] },
    entityRefs: [],
  });
  return advise(inputs).items.find(
    it => it.reason === 'ClaimLeftBehind' && !it.isDismissed,
  );
}

describe('a StatefulSet that its chart has renamed', () => {
  it('names the PVC that the release left behind', () => {
    expect(recommendation()).toMatchObject({
      severity: 'high',
      sentence: expect.stringMatching(/shop left PVC data-consul-server-0/),
    });
  });

  it.each([
    [
      'the PVC is of another release',
      () => (left.labels = { ...LABELS, release: 'blog' }),
    ],
    [
      'the PVC is of another chart',
      () => (left.labels = { ...LABELS, app: 'redis' }),
    ],
    [
      'the PVC is of another component',
      () => (left.labels = { ...LABELS, component: 'metrics' }),
    ],
    ['the PVC is of no StatefulSet', () => (left.name = 'dumps')],
    [
      'the PVC is of an earlier template',
      () => (left.name = `old-${set.name}-0`),
    ],
    ['the PVC is newer', () => (left.creationTimestamp = LATER)],
    ['the PVC is being deleted', () => (left.deletionTimestamp = LATER)],
    ['the PVC has given up its volume', () => (left.phase = 'Lost')],
    ['the earlier StatefulSet remains', () => others.push(oldSet())],
    ['the new PVC was filled', () => (own.hasDataSource = true)],
    ['the new PVC was prepared', () => (own.creationTimestamp = BEFORE)],
    [
      'the owner has dismissed it',
      () =>
        (set.annotations = {
          'stateful-apps.io/dismissed-recommendations': 'ClaimLeftBehind',
        }),
    ],
  ])('is quiet if %s', (_, change) => {
    change();
    expect(recommendation()).toBeUndefined();
  });

  it.each([
    ['statefulsets', 'old'],
    ['persistentvolumeclaims', 'left'],
  ])('is assessed again when %s/%s is deleted', (resource, uid) => {
    if (resource === 'statefulsets') others.push(oldSet());
    recommendation();
    expect(applyEvent(store, { type: 'delete', resource, uid })).toContain(
      set.uid,
    );
  });
});
