import { annotated, chartApp } from '../__testUtils__/chartApp';
import { patroniApp } from '../__testUtils__/patroniApp';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { planRepair } from '../operations/plan/planRepair';
import { overviewOf } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { createContext } from '../status/createContext';
import { nextClaimRecord } from '../status/losses/findLosses';

const SAVED = '2026-11-21T00:00:00Z';
const LOST = '2026-11-22T00:00:00Z';
const ACCEPTED = 'stateful-apps.io/accepted-loss';

/** An app whose last replica has an empty PVC, which a schedule has saved since. */
function emptied(options = {}, create: any = chartApp): any {
  const app: any = withSnapshots(create(options));
  const later = app.snapshots.items.map((it, at) => ({
    ...it,
    set: 'later',
    auto: { claimUid: app.claims[at].uid },
  }));
  for (const it of app.snapshots.items) it.takenAt = SAVED;
  app.snapshots.items.push(...later);
  app.claims.at(-1).creationTimestamp = LOST;
  app.snapshotSchedule = { state: 'active', status: { state: 'ok' } };
  return app;
}

const viewOf = app => ({ ...assessApp(app, 1), ...overviewOf(app) });

function remember(app, isHealthy = false) {
  app.claimRecord = nextClaimRecord(createContext(app), isHealthy);
}

it('requires action, offers the last set from before, and is not Protected', () => {
  expect(viewOf(emptied())).toMatchObject({
    verdict: {
      state: 'needs-person',
      reason: 'VolumeLost',
      since: LOST,
      next: { requests: [{ repair: 'restore-volumes', snapshot: 'first' }] },
    },
    loss: { at: LOST },
    protection: { state: 'failing' },
  });
  expect(viewOf(emptied()).protection).not.toHaveProperty('survives');
});

describe('a restore', () => {
  /** Gives the app the PVCs that a restore leaves. */
  function restore(app, snapshot: string) {
    const plan = planRepair(app, { repair: 'restore-volumes', snapshot });
    const [swap] = plan.steps[0].action.swaps;
    const old = app.claims[0];
    const uid = `${app.claims.length}${old.uid}`;
    app.claims = [
      {
        ...old,
        uid,
        labels: swap.labels,
        hasDataSource: true,
        creationTimestamp: app.now,
      },
      ...app.claims.slice(1),
      {
        ...old,
        name: swap.kept,
        labels: swap.keptMetadata.labels,
        creationTimestamp: app.now,
      },
    ];
    return { risks: JSON.stringify(plan.risks ?? []), undo: swap.kept };
  }

  it('of a later set is marked, and ends no loss', () => {
    const app = emptied();
    const marked = viewOf(app).snapshots.items.filter(it => it.isAfterLoss);
    expect(marked.map(it => it.set)).toEqual(['later']);
    expect(restore(app, 'later').risks).toContain('after that loss');
    expect(viewOf(app)).toMatchObject({
      loss: { at: LOST },
      verdict: { next: { requests: [{ snapshot: 'first' }] } },
    });
    expect(restore(app, 'first').risks).not.toContain('after that loss');
    expect(viewOf(app).loss).toBeUndefined();
  });

  it('that is undone reports the loss again', () => {
    const app = emptied();
    const { undo } = restore(app, 'first');
    expect(viewOf(app).loss).toBeUndefined();
    restore(app, undo);
    expect(viewOf(app).loss).toEqual({ at: LOST });
  });
});

it('offers no snapshot that was stored with the lost volume', () => {
  const app = emptied();
  app.snapshots.classes[0].copyLocation = 'volume';
  expect(viewOf(app).verdict.next).toEqual({
    sentence: expect.stringContaining('No snapshot can bring it back'),
    command: expect.stringContaining(ACCEPTED),
  });
});

it('only warns if another replica may have the data', () => {
  const { verdict, loss, adviceReasons } = viewOf(emptied({ replicas: 2 }));
  expect(verdict.state).toBe('healthy');
  expect(loss?.warning).toMatch(
    /^PVC data-db-1 was replaced.*Check the data first/,
  );
  expect(adviceReasons).toContain('VolumeLost');
  const own = {
    replicas: 2,
    metadata: annotated('replication', 'independent'),
  };
  expect(viewOf(emptied(own)).verdict.reason).toBe('VolumeLost');
});

it('stays open after its history and its snapshots have expired', () => {
  const app = emptied();
  remember(app);
  app.snapshots.items = [];
  app.now = '2028-01-01T00:00:00Z';
  expect(viewOf(app).loss).toEqual({ at: LOST });
});

it('ends when it is accepted, which covers no later loss', () => {
  const app = emptied();
  app.statefulSet.annotations[ACCEPTED] = '2026-11-22T01:00:00Z';
  expect(viewOf(app)).toMatchObject({
    verdict: { state: 'healthy' },
    protection: { state: 'protected' },
  });
  app.claims[0].creationTimestamp = '2026-11-22T02:00:00Z';
  expect(viewOf(app).verdict.reason).toBe('VolumeLost');
});

it('is not covered by an acceptance that was dated ahead', () => {
  const app = emptied();
  app.statefulSet.annotations[ACCEPTED] = '2027-01-01T00:00:00Z';
  remember(app);
  app.now = '2027-02-01T00:00:00Z';
  expect(viewOf(app).loss).toEqual({ at: LOST });
});

it('does not return once the run that named it has expired', () => {
  const app = emptied();
  app.discarded = [{ replica: 'db-0', at: '2026-11-21T23:59:00Z' }];
  expect(viewOf(app).loss).toBeUndefined();
  remember(app);
  delete app.discarded;
  expect(viewOf(app).loss).toBeUndefined();
});

it('does not return after a member has caught up, even if the others are then lost', () => {
  const app = emptied({ replicas: 2 }, patroniApp);
  expect(viewOf(app).loss).toBeUndefined();
  remember(app, true);
  app.claims[0].phase = 'Lost';
  expect(viewOf(app).loss).toBeUndefined();
});

it.each([
  ['dismissed-recommendations', 'VolumeLost', 'VolumeLost'],
  ['data-volumes', 'none', 'VolumeLost'],
  ['cache-volumes', 'daat', 'VolumeLost'],
  ['cache-volumes', ' Data ', 'Healthy'],
])('under %s=%s has the reason %s', (key, value, reason) => {
  const view = viewOf(emptied({ metadata: annotated(key, value) }));
  expect(view.verdict.reason).toBe(reason);
  expect(view.adviceReasons?.includes('VolumeLost') ?? false).toBe(
    reason === 'VolumeLost',
  );
});

it('raises no alarm for a scale-up whose name has old snapshots', () => {
  const app = emptied({
    replicas: 2,
    metadata: annotated('replication', 'independent'),
  });
  app.statefulSet.creationTimestamp = '2026-01-01T00:00:00Z';
  const small = { ...app, claims: app.claims.slice(0, 1) };
  app.claimRecord = nextClaimRecord(createContext(small), true);
  expect(viewOf(app).loss).toBeUndefined();
});

it.each([
  ['Retain', 'VolumeLost'],
  ['Delete', 'ScaledToZero'],
])(
  'at 0 replicas without its PVC, under whenScaled: %s, is %s',
  (whenScaled, reason) => {
    const app = emptied();
    Object.assign(app, { claims: [], pods: [], persistentVolumes: [] });
    app.statefulSet.replicas = 0;
    app.statefulSet.claimRetention = { whenScaled, whenDeleted: 'Retain' };
    expect(viewOf(app).verdict.reason).toBe(reason);
  },
);
