import { annotated, chartApp } from '../__testUtils__/chartApp';
import { summarizeApp } from '../common';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { advise, overviewOf } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { createContext } from '../status/createContext';
import { singleCopies } from '../status/losses/copies';
import { NO_SNAPSHOT_CRDS, reportsLeftMs } from '.';
import { loadFixture } from '../testUtils';

const HOUR = 3_600_000;
const VELERO = { metadata: annotated('snapshots', 'Velero') };
const TWO_CLAIMS = {
  claims: { data: '/data', wal: '/wal' },
  metadata: annotated('data-volumes', 'data,wal'),
};

const ago = (app, hours: number) =>
  new Date(Date.parse(app.now) - hours * HOUR).toISOString();

/** An app with one manual set, two hours old. */
function manual(options = {}): any {
  const app = withSnapshots(chartApp(options));
  app.statefulSet.creationTimestamp = ago(app, 100);
  for (const it of app.claims) it.creationTimestamp = ago(app, 100);
  for (const it of app.snapshots!.items) it.takenAt = ago(app, 2);
  return { ...app, snapshotSchedule: { state: 'off' } };
}

function scheduled(options = {}) {
  const app = manual(options);
  app.snapshotSchedule = { state: 'active', status: { state: 'ok' } };
  app.snapshots.items.forEach((it, at) => {
    it.auto = { claimUid: app.claims[at].uid };
  });
  return app;
}

function byTool(options = {}, facts = {}) {
  const app = manual(options);
  for (const it of app.snapshots.items)
    Object.assign(it, { set: undefined, appUid: undefined }, facts);
  return app;
}

const protection = app => overviewOf(app).protection!;

/** The state, and what the recommendations say about it. */
function answers(app) {
  const { items, notChecked } = advise(app);
  const isNoBackup = it => it.reason === 'NoBackup';
  return [
    protection(app).state,
    items.some(isNoBackup),
    notChecked.some(isNoBackup),
  ];
}

const answersFor = (state: string) => [
  state,
  state === 'unprotected' || state === 'failing',
  state === 'unknown',
];

it('recommends a schedule for an etcd that has only replicas', () => {
  const app = manual({ replicas: 3, image: 'etcd' });
  app.snapshots.items = [];
  expect(answers(app)).toEqual(answersFor('unprotected'));
  expect(advise(app).items.find(it => it.reason === 'NoBackup')).toMatchObject({
    requests: [{ repair: 'set-schedule' }],
    commands: [expect.stringContaining("backup-schedule=0 3 * * *'")],
  });
});

it('takes a manual snapshot for no schedule, even beside a declared tool', () => {
  const app = manual();
  expect(answers(app)).toEqual(answersFor('unprotected'));
  expect(protection(app).newestAt).toBe(ago(app, 2));
  expect(answers(manual(VELERO))).toEqual(answersFor('unknown'));
  expect(answers(byTool())).toEqual(answersFor('unprotected'));
});

it('shows a declared tool as a statement, which no drain trusts', () => {
  const app = manual(VELERO);
  app.snapshots.items = [];
  expect(protection(app)).toEqual({
    state: 'unknown',
    code: 'ToolDeclared',
    reason: 'Velero is declared, not verified.',
    isSchedulable: true,
  });
  expect(singleCopies(createContext(app))?.isCertain).toBe(true);
});

it("counts another tool's snapshots for 25 hours", () => {
  const app = byTool(VELERO);
  expect(protection(app).state).toBe('protected');
  expect(reportsLeftMs(createContext(app))).toBe(23 * HOUR);
  app.now = ago(app, -23);
  expect(protection(app).state).toBe('unknown');
  expect(reportsLeftMs(createContext(app))).toBe(Infinity);
});

it('counts no snapshot of an earlier PVC by snapscheduler', () => {
  const app = byTool({}, { scheduledSet: 'daily-1' });
  expect(protection(app).state).toBe('protected');
  app.claims[0].creationTimestamp = ago(app, 1);
  expect(protection(app).state).toBe('unprotected');
});

describe('a snapshot schedule', () => {
  const first = facts => app => Object.assign(app.snapshots.items[0], facts);
  const schedule = facts => app => Object.assign(app.snapshotSchedule, facts);
  const unreadable = text => app => {
    app.snapshots = { items: [], unreadable: text };
    app.snapshotSchedule = { state: 'off' };
  };

  it.each([
    ['works', () => {}, 'protected'],
    ['has an unready snapshot', first({ isReady: false }), 'unknown'],
    ['loses a snapshot', first({ deletionTimestamp: '2026' }), 'unknown'],
    ['saved an earlier PVC', first({ auto: { claimUid: 'old' } }), 'unknown'],
    ['saved an earlier app', first({ appUid: 'old' }), 'unknown'],
    ['has no complete set', first({ set: 'other' }), 'unknown'],
    ['has not run', schedule({ status: { state: 'none' } }), 'unknown'],
    ['failed', schedule({ status: { state: 'failed' } }), 'failing'],
    ['is overdue', schedule({ status: { state: 'overdue' } }), 'failing'],
    ['is invalid', schedule({ state: 'invalid' }), 'failing'],
    ['is off', schedule({ state: 'off' }), 'unprotected'],
    [
      'skips the storage',
      schedule({ unsupported: 'No CSI.', status: { state: 'none' } }),
      'unprotected',
    ],
    ['cannot be read', unreadable('Permission denied.'), 'unknown'],
    ['lacks the CRDs', unreadable(NO_SNAPSHOT_CRDS), 'unprotected'],
  ])('that %s', (_, change, state) => {
    const app = scheduled({ replicas: 2 });
    change(app);
    expect(answers(app)).toEqual(answersFor(state));
  });

  it('says in the row too that the namespace takes the snapshots with it', () => {
    const app = scheduled();
    const row = summarizeApp({ ...assessApp(app, 1), ...overviewOf(app) });
    expect(row.protection?.reason).toMatch(/are lost with the namespace/);
    app.snapshots.items[0].content = { isRetained: true };
    expect(protection(app).reason).toMatch(/are lost with the cluster\.$/);
  });

  it("covers a replica's several PVCs only if it was stopped", () => {
    const app = scheduled(TWO_CLAIMS);
    expect(answers(app)).toEqual(answersFor('unknown'));
    for (const it of app.snapshots.items) it.isOfStoppedApp = true;
    expect(protection(app).state).toBe('protected');
  });

  it('covers several PVCs once the owner names the one with data', () => {
    const { claims } = TWO_CLAIMS;
    expect(protection(scheduled({ claims })).reason).toContain('data-volumes');
    const app = scheduled({
      claims,
      metadata: annotated('data-volumes', 'data'),
    });
    expect(protection(app).state).toBe('protected');
  });

  it.each([
    [
      'an emptyDir',
      { ...TWO_CLAIMS, claims: { data: '/data' }, emptyDirs: { wal: '/wal' } },
    ],
    [
      'a Redis that saves nothing',
      { image: 'redis', container: { args: ['--save', ''] } },
    ],
  ])('does not cover %s', (_, options) => {
    expect(answers(scheduled(options))).toEqual(answersFor('unprotected'));
  });
});

it.each([
  [true, 'ok', 'protected'],
  [true, 'none', 'unknown'],
  [true, 'failed', 'failing'],
  [true, 'overdue', 'failing'],
  [false, 'ok', 'unprotected'],
  [false, 'failed', 'unprotected'],
])(
  'judges Consul with a schedule (%s) and the status %s',
  (isScheduled, state, expected) => {
    const backups = { isScheduled, status: { state }, location: 'storage' };
    expect(
      answers({ ...loadFixture('consul-persistent-healthy'), backups }),
    ).toEqual(answersFor(expected));
  },
);

it('asks nothing of an app without data', () => {
  expect(answers(chartApp({ claims: {}, image: 'memcached' }))).toEqual(
    answersFor('no-data'),
  );
});

it.each([
  ['backup-schedule', 'off'],
  ['dismissed-recommendations', 'NoBackup'],
  ['dismissed-recommendations', 'SingleCopy'],
])('keeps the state, but not the recommendation, under %s=%s', (key, value) => {
  const app = manual({ metadata: annotated(key, value) });
  expect(protection(app).state).toBe('unprotected');
  expect(overviewOf(app).adviceReasons ?? []).not.toContain('NoBackup');
  expect(advise(app).annotationError).toBeUndefined();
});

it('offers the newest snapshot from before a page was lost', () => {
  const inputs = loadFixture('web-same-page');
  const at = (hours: number) =>
    new Date(Date.parse(inputs.now) + hours * 3_600_000).toISOString();
  Object.assign(inputs.probes.get(inputs.pods[1].uid)!, { status: 403 });
  for (const claim of inputs.claims) claim.creationTimestamp = at(-9);
  const { items } = withSnapshots(inputs).snapshots!;
  inputs.snapshots!.items = Object.entries({
    old: -3,
    good: -2,
    bad: -0.5,
  }).flatMap(([set, hours]) =>
    items.map(it => ({
      ...it,
      set,
      name: `${it.claim}-${set}`,
      takenAt: at(hours),
    })),
  );
  const previous = assessApp(inputs, 1);
  previous.identities[1].since = at(-1);

  const { verdict } = assessApp({ ...inputs, previous }, 2);

  expect(verdict.next?.requests).toEqual([
    { repair: 'restore-volumes', snapshot: 'good', ordinal: 1 },
  ]);
});

it('shows a tried restore only to the app that it was tried for', () => {
  const app = manual();
  const shown = (hours: number, setUid?: string) => {
    const restoreTrial = { kind: 'restore', triedAt: ago(app, hours), setUid };
    return protection({ ...app, restoreTrial }).lastRestore;
  };
  expect(shown(200, app.statefulSet.uid)).toEqual({
    kind: 'restore',
    triedAt: ago(app, 200),
  });
  expect(shown(1, 'earlier')).toBeUndefined();
  expect(shown(1)).toBeDefined();
  expect(shown(200)).toBeUndefined();
});

it('says that the snapshots of etcd are restored by hand', () => {
  const reasonOf = options => protection(scheduled(options)).reason;
  expect(reasonOf({ replicas: 3, image: 'etcd' })).toMatch(
    /by hand.*restore-by-hand\.md#restore-etcd/,
  );
  expect(reasonOf({})).not.toContain('by hand');
});

it.each([
  [{}, 'LocationUnknown', { answer: 'unknown' }],
  [{ location: 'remote' }, 'Covered', { answer: 'yes' }],
  [
    { location: 'node', isLocationStated: true },
    'LocalOnly',
    { answer: 'no', statedBy: 'statefulApps.backups.store.copyLocation' },
  ],
])("judges Consul's backups in the store %j as %s", (store, code, node) => {
  const backups = { isScheduled: true, status: { state: 'ok' }, ...store };
  const app = { ...loadFixture('consul-persistent-healthy'), backups };
  expect(protection(app)).toMatchObject({ code, volumes: [{ node }] });
});

it('takes no snapshot from the future for evidence', () => {
  const app = byTool(VELERO);
  app.snapshots.items[0].takenAt = ago(app, -1000);
  expect(protection(app)).toMatchObject({ code: 'CopyInDoubt' });
  expect(protection(app).newestAt).toBeUndefined();
});

it('links to the recipes if the storage has no snapshots', () => {
  const app = manual();
  app.snapshots = { items: [], classes: [] };
  expect(protection(app).reason).toContain('docs/without-snapshots.md');
});
