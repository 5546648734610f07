import { underSource } from '../../__testUtils__/underSource';
import { managedApp } from '../../operations/__testUtils__/managedApp';
import { withSnapshots } from '../../operations/__testUtils__/withSnapshots';
import { createContext } from '../../status/createContext';
import { nextClaimRecord } from '../../status/losses/findLosses';
import { loadFixture } from '../../testUtils';
import { advise } from '../advise';

const RETURNED = '2026-11-22T09:00:00Z';
const ALL = 'PVCs data-db-0, data-db-1, data-db-2 were replaced by empty ones.';

let record;
let app;

const recordOf = (claimRecord, inputs) =>
  nextClaimRecord(createContext({ ...inputs, claimRecord }), false);

function observe(inputs, deletedClaims = []) {
  record = recordOf(record, { ...inputs, deletedClaims });
  return { ...inputs, claimRecord: record };
}
const adviceOf = (inputs, reason = 'VolumeLost') =>
  advise(inputs).items.find(it => it.reason === reason);
const loss = (deleted = []) => adviceOf(observe(app, deleted))?.sentence;

/** Records an app, and recreates it on empty PVCs. */
function recreate(before = 'operator', after = before) {
  record = recordOf(undefined, managedApp(before));
  app = managedApp(after);
  for (const it of [app.statefulSet, ...app.claims])
    Object.assign(it, { uid: `${it.uid}-new`, creationTimestamp: RETURNED });
  for (const it of app.claims) it.volumeName = `pvc-${it.uid}`;
}
const scaled = (inputs, replicas) => ({
  ...inputs,
  statefulSet: { ...inputs.statefulSet, replicas },
  claims: inputs.claims.slice(0, replicas),
});

beforeEach(() => recreate());

it.each(['none', 'helm', 'flux', 'argo', 'operator'])(
  'reports the loss of an app that returns under %s',
  source => {
    recreate(source);
    expect([loss(), loss()]).toEqual([ALL, ALL]);
  },
);

it.each([
  ['after an hour', () => (record.goneAt = '2026-11-22T08:00:00Z')],
  [
    'if the PVCs went first',
    () => observe({ ...managedApp('operator'), claims: [] }),
  ],
  [
    'if the PVCs went last',
    () => observe({ ...app, claims: managedApp('operator').claims }),
  ],
  ['after a scale to zero', () => observe(scaled(managedApp('operator'), 0))],
  ['if the app starts small', () => observe(scaled(app, 1))],
  [
    'if a scale-down kept its PVCs',
    () =>
      observe({
        ...scaled(managedApp('operator'), 1),
        claims: managedApp('operator').claims,
      }),
  ],
  [
    'after PVCs that were never bound',
    () =>
      observe({
        ...app,
        claims: app.claims.map(it => ({
          ...it,
          uid: 'pending',
          phase: 'Pending',
        })),
      }),
  ],
  [
    'despite an operation on still earlier PVCs',
    () => (app.discarded = [{ replica: 'db-0', at: '2026-11-19T00:00:00Z' }]),
  ],
  [
    'after a second recreation',
    () => {
      observe(app);
      app.statefulSet.uid = 'third';
    },
  ],
  [
    'after the source has changed',
    () => {
      observe(app);
      delete app.statefulSet.owner;
    },
  ],
])('reports it %s', (_, change) => {
  change();
  expect(loss()).toBe(ALL);
});

it('still reports the loss after a year', () => {
  app.now = '2027-11-29T09:00:00Z';
  expect(loss()).toBe(ALL);
});

it.each([
  ['a later return', () => (record.goneAt = '2026-11-22T07:59:59Z')],
  ['another tool', () => recreate('flux', 'argo')],
  [
    'another release',
    () => {
      recreate('helm');
      app.statefulSet.annotations = { 'meta.helm.sh/release-name': 'other' };
    },
  ],
  ['another owner of that name', () => (app.statefulSet.owner.uid = 'other')],
  ['kept PVCs', () => (app.claims = managedApp('operator').claims)],
  ['restored PVCs', () => app.claims.forEach(it => (it.hasDataSource = true))],
])('reports nothing for %s', (_, change) => {
  change();
  expect(loss()).toBeUndefined();
});

it('exempts only the PVCs that the plugin deleted', () => {
  app.discarded = [{ replica: 'db-1', at: '2026-11-22T08:00:00Z' }];
  expect(loss(['data-db-0'])).toMatch(/^PVC data-db-2 was/);
});

it.each([
  [
    'before',
    () => ({ ...managedApp('operator'), now: '2026-11-20T10:01:00Z' }),
  ],
  ['long after', () => ({ ...app, now: '2026-11-22T10:00:01Z' })],
])('forgets the PVCs that are scaled away %s the return', (_, inputs) => {
  observe(scaled(inputs(), 1));
  expect(loss()).toMatch(/^PVC data-db-0 was/);
});

it('names a foreign snapshot and its origin, but does not offer it', () => {
  app.snapshots = withSnapshots(managedApp('operator')).snapshots;
  for (const it of app.snapshots.items) it.appUid = 'db';
  const { remedy, sentence, requests } = adviceOf(observe(app));
  expect([sentence, requests]).toEqual([ALL, undefined]);
  const origin = /operator of .* recreated the StatefulSet.*catalog owner/;
  expect(remedy).toMatch(/^Snapshot first may have the data/);
  expect(remedy).toMatch(origin);
  const statefulSet = { ...app.statefulSet, owner: undefined };
  expect(adviceOf({ ...observe(app), statefulSet }).remedy).toContain(
    'from an earlier StatefulSet',
  );
  const { workload } = managedApp('none', { image: 'etcd' }).statefulSet;
  expect(
    adviceOf({ ...observe(app), statefulSet: { ...app.statefulSet, workload } })
      .remedy,
  ).toMatch(/^No snapshot/);
  const [first] = app.snapshots.items;
  for (const change of [
    { isReady: false },
    { deletionTimestamp: app.now },
    { claim: 'other' },
    { appUid: 'db-new', takenAt: app.now },
  ]) {
    app.snapshots.items = [{ ...first, ...change }];
    expect(adviceOf(observe(app)).remedy).toMatch(/^No snapshot/);
  }
});

it('does not record an app without PVCs', () => {
  expect(recordOf(undefined, { ...app, claims: [] })).toBeUndefined();
});

describe('with another name of the PVC template', () => {
  const renamed = (...names) => {
    const claims = Object.fromEntries(names.map(it => [it, `/${it}`]));
    app = managedApp('operator', { claims });
    for (const it of [app.statefulSet, ...app.claims])
      Object.assign(it, { uid: `${it.uid}-new`, creationTimestamp: RETURNED });
    for (const it of app.claims) it.volumeName = `pvc-${it.uid}`;
  };

  it('reports the loss, and names the earlier PVCs', () => {
    renamed('data-v2');
    loss();
    const { sentence, remedy } = adviceOf(observe(app));
    expect(sentence).toMatch(
      /^PVCs data-v2-db-0, .* empty ones. PVCs data-db-0, data-db-1, data-db-2 are no longer used/,
    );
    expect(remedy).toMatch(/^If the earlier PVCs exist, keep them/);
  });

  it('ends once the earlier PVCs are back', () => {
    renamed('data-v2');
    loss();
    app = managedApp('operator');
    app.statefulSet.uid = 'third';
    expect(loss()).toBeUndefined();
  });

  it('does not take an added template for a new name', () => {
    renamed('data', 'wal');
    const kept = managedApp('operator').claims;
    app.claims = app.claims.map(
      it => kept.find(({ name }) => name === it.name) ?? it,
    );
    expect(loss()).toBeUndefined();
  });
});

describe('Consul', () => {
  beforeEach(() => {
    app = loadFixture('consul-persistent-healthy');
    record = recordOf(undefined, structuredClone(app));
    const creationTimestamp = app.now.replace(/\.\d+/, '');
    app.statefulSet.uid = 'new';
    for (const it of app.claims) {
      const uid = `${it.uid}-new`;
      Object.assign(it, { uid, creationTimestamp, volumeName: `pvc-${uid}` });
    }
  });

  it('is reported until the loss is accepted, as a restore does', () => {
    expect(adviceOf(observe(app))).toMatchObject({
      sentence: expect.stringContaining('were replaced by empty ones'),
      remedy: expect.stringMatching(/^Restore a backup/),
      commands: [expect.stringContaining('accepted-loss')],
    });
    app.statefulSet.annotations['stateful-apps.io/accepted-loss'] = app.now;
    expect(loss()).toBeUndefined();
  });

  it('is not reported if one server kept its PVC', () => {
    app.claims[0] = loadFixture('consul-persistent-healthy').claims[0];
    expect(loss()).toBeUndefined();
  });
});

it('clears the record if another app without PVCs takes the name', () => {
  recreate('flux', 'argo');
  expect(recordOf(record, { ...app, claims: [] }).claims).toEqual([]);
});

it('remembers the loss of a PVC that a scale-down keeps', () => {
  observe(app);
  observe({ ...scaled(app, 1), claims: app.claims });
  expect(loss()).toBe(ALL);
});

it('does not record a volume that a restore has replaced', () => {
  const claims = [{ ...app.claims[0], name: 'data-db-0-replaced-v1' }];
  expect(recordOf(undefined, { ...app, claims })).toBeUndefined();
});

it.each([
  ['label', 'argoByLabel', ALL],
  ['helm', 'argoByLabel', ALL],
  ['label', 'argoByAnnotation', undefined],
] as const)(
  'follows the instance label from %s to %s',
  (before, after, expected) => {
    recreate('none');
    record = recordOf(undefined, underSource(before, managedApp('none')));
    app = underSource(after, app);
    expect(loss()).toBe(expected);
  },
);
