import { annotated, chartApp } from '../__testUtils__/chartApp';
import { projectObject } from '../common';
import { lossAlert, statusAlert } from '../notifications/notices';
import { approvedRun } from '../operations/__testUtils__/approvedRun';
import { RestoredApp } from '../operations/__testUtils__/RestoredApp';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { withOperation } from '../operations/status/withOperation';
import { overviewOf } from '../recommendations/advise';
import { assessApp, assessWithClock } from '../status/assessApp';
import { createContext } from '../status/createContext';
import { nextClaimRecord } from '../status/losses/findLosses';

const PVC = 'data-db-0';
const DATA = '/var/lib/postgresql/data';
const KEPT = 'stateful-apps.io/data-kept';
const LOST = 'stateful-apps.io/data-lost';
const LATER = '2026-11-22T09:00:00Z';
const viewOf = app => ({ ...assessApp(app, 1), ...overviewOf(app) });
const offerOf = view => view.verdict.next?.requests?.[0].snapshot;
const alertOf = (rule, view, told?: string) =>
  rule({ view, now: '', delayMs: 60_000, wasKnown: true }, told);

/** The second app, as the backend assesses it after it has seen the first. */
function after(before, app): any {
  const claimRecord = nextClaimRecord(createContext(before), true);
  return { ...app, claimRecord };
}

/** An app whose first PVC is new, and bound to an older PersistentVolume. */
function rebound(claim = {}, volume = {}, options = {}) {
  const app = chartApp(options);
  const volumeName = 'static-2';
  Object.assign(
    app.claims[0],
    { uid: 'new', volumeName, creationTimestamp: LATER },
    claim,
  );
  Object.assign(
    app.persistentVolumes[0],
    {
      name: app.claims[0].volumeName,
      uid: 'other',
      creationTimestamp: '2026-01-01T00:00:00Z',
    },
    volume,
  );
  return after(chartApp(options), app);
}

describe('two losses in a row', () => {
  let app: RestoredApp;
  let saved: string;
  beforeEach(() => {
    app = new RestoredApp(1);
    app.write();
    saved = app.snapshot();
    app.lose(PVC);
  });

  it('still offer the set with the data, whose deletion warns', () => {
    const first = app.view().loss!.at;
    const empty = app.snapshot();
    app.lose(PVC);
    const view = app.view();
    expect(offerOf(view)).toBe(saved);
    expect(view.snapshots!.items.filter(it => it.isAfterLoss)).toMatchObject([
      { set: empty },
    ]);
    expect(view.protection!.newestAt).toBe(view.snapshots!.items[1].takenAt);
    expect(view.loss!.earlierAt).toBe(first);
    const warns = (snapshot: string) =>
      app.plan({ repair: 'delete-snapshot', snapshot }).loss !== undefined;
    expect([saved, empty].map(warns)).toEqual([true, false]);
  });

  it('are not announced by an undo once they are accepted', () => {
    app.operate({ repair: 'restore-volumes', snapshot: app.snapshot() });
    app.lose(PVC);
    const snapshot = [...app.data.keys()].find(it => it.includes('-replaced-'));
    const risks = () =>
      JSON.stringify(app.plan({ repair: 'restore-volumes', snapshot }));
    expect(risks()).toContain('The loss is reported until');
    app.acceptLoss();
    expect(risks()).not.toContain('The loss is reported until');
  });

  it('are each told', () => {
    expect(alertOf(lossAlert, app.view())).toBeUndefined();
    app.lose(PVC);
    expect(alertOf(lossAlert, app.view()).notice).toMatchObject({
      title: expect.stringContaining('lost data again'),
      severity: 'high',
    });
  });

  it('are known without the database, from the snapshot between them', () => {
    const { steps } = app.plan({ repair: 'snapshot-volumes', name: 'next' });
    const { metadata } = (
      steps.find(it => it.action!.type === 'take-snapshots')!.action as any
    ).manifests[0];
    app.snapshot();
    app.lose(PVC);
    const inputs = { ...app.inputs(), claimRecord: undefined };
    inputs.snapshots!.items[1].lostAt = projectObject('volumesnapshots', {
      metadata: { ...metadata, uid: 'next' },
    })!.lostAt;
    expect(offerOf(viewOf(inputs))).toBe(saved);
  });

  it.each([
    [
      'refused',
      model => ({
        claims: [],
        freshness: model.freshness.map(it =>
          it.resource === 'persistentvolumeclaims'
            ? { ...it, state: 'forbidden' }
            : it,
        ),
      }),
    ],
    ['empty', () => ({ claims: [] })],
    ['without PersistentVolumes', () => ({ persistentVolumes: [] })],
  ])('do not end with a list that is %s', (_, fault) => {
    const { loss } = app.view();
    app.fault = fault;
    app.wait();
    expect(app.view()).toMatchObject({
      loss,
      verdict: { reason: 'VolumeLost' },
    });
  });

  it('do not end at zero replicas, and show on the board', () => {
    expect(app.view().identities[0]).toMatchObject({
      state: 'needs-person',
      volumes: [{ earlierData: 'lost' }],
    });
    app.fault = model => ({ snapshots: { ...model.snapshots!, items: [] } });
    app.scale(0);
    expect(app.view().verdict.reason).toBe('VolumeLost');
  });

  it('leave a restored PVC with the snapshot that it came from', () => {
    app.operate({ repair: 'restore-volumes', snapshot: saved });
    app.fault = () => ({
      snapshotSchedule: { state: 'active', status: { state: 'none' } },
    });
    expect(app.view().protection).toMatchObject({
      code: 'RunPending',
      survives: { pvc: 'yes' },
    });
  });
});

it('offers the data since a scale-up, and not what the scale-down gave up', () => {
  const app = new RestoredApp(2, 'independent');
  app.snapshot();
  app.scale(1);
  app.lose('data-db-1');
  app.scale(2);
  expect(app.view().loss).toBeUndefined();
  const later = app.snapshot();
  app.lose('data-db-1');
  expect(offerOf(app.view())).toBe(later);
});

it('offers the newest set if all copies are lost, although one had been lost before', () => {
  const app = new RestoredApp(2, 'primary');
  app.snapshot();
  app.lose('data-db-1');
  const later = app.snapshot();
  app.lose(PVC, 'data-db-1');
  expect(offerOf(app.view())).toBe(later);
});

it('offers the earlier set of a replica that had copied its data back', () => {
  const app = new RestoredApp(2, 'primary');
  app.write();
  const saved = app.snapshot();
  app.lose(PVC);
  app.acceptLoss();
  app.scale(1);
  app.lose(PVC);
  expect(offerOf(app.view())).toBe(saved);
});

it('reports an empty static volume, and PVCs that all have new ordinals', () => {
  expect(viewOf(rebound()).verdict.reason).toBe('VolumeLost');
  const startingAt = (start: number, replicas: number) => {
    const app = chartApp({ replicas: start + replicas });
    Object.assign(app.statefulSet, { startOrdinal: start, replicas });
    return after(chartApp({ replicas }), {
      ...app,
      pods: app.pods.slice(start),
    });
  };
  expect(viewOf(startingAt(1, 1)).verdict).toMatchObject({
    reason: 'VolumeLost',
    sentence: expect.stringContaining(`${PVC} is no longer used`),
  });
  expect(viewOf(startingAt(1, 2)).loss).toBeUndefined();
});

it.each([
  ['shards', 'VolumeLost'],
  ['quorum,shards', 'Healthy'],
])('a lost replica of %s is %s', (stated, reason) => {
  const options = { replicas: 3, metadata: annotated('replication', stated) };
  expect(viewOf(rebound({}, {}, options)).verdict.reason).toBe(reason);
});

it('takes a PVC that a list omits for present, while its volume is bound to it', () => {
  const app: any = withSnapshots(chartApp());
  app.statefulSet.replicas = 0;
  Object.assign(app, { claims: [], pods: [] });
  Object.assign(app.persistentVolumes[0], {
    phase: 'Bound',
    claim: { name: PVC },
  });
  expect(viewOf(app).loss).toBeUndefined();
  app.persistentVolumes[0].phase = 'Released';
  expect(viewOf(app).verdict.reason).toBe('VolumeLost');
});

describe('the question', () => {
  const postgres = (path: string) =>
    chartApp({
      image: 'postgres:15',
      claims: { data: DATA },
      container: { env: [{ name: 'PGDATA', value: path }] },
    });

  it.each([
    ['a data source', { hasDataSource: true }],
    ['a volumeName', { choseVolume: true }],
    ['a reserved volume', { wasGivenVolume: true }],
    ["another PVC's volume", { volumeName: 'pvc-other' }],
    ["Velero's label", { labels: { 'velero.io/restore-name': 'r' } }],
  ])('is asked for %s, and is never Healthy or Protected', (_, claim) => {
    const view = viewOf(rebound(claim));
    expect(view).toMatchObject({
      verdict: { state: 'unknown', reason: 'VolumeUnconfirmed' },
      protection: { state: 'unknown' },
      identities: [
        { state: 'unknown', volumes: [{ earlierData: 'unconfirmed' }] },
      ],
    });
    expect(JSON.stringify(view)).not.toMatch(/is lost|empty one/);
    expect(alertOf(statusAlert, view)).toBeUndefined();
    expect(alertOf(lossAlert, view).notice.severity).toBe('high');
  });

  it('is not asked for a volume that Kubernetes chose, or for the same volume', () => {
    const given = rebound({ wasGivenVolume: true }, { wasUnreserved: true });
    expect(viewOf(given).verdict.reason).toBe('VolumeLost');
    const [{ name, uid }] = chartApp().persistentVolumes;
    const same = rebound({ choseVolume: true, volumeName: name }, { uid });
    expect(viewOf(same).loss).toBeUndefined();
  });

  it.each([
    [KEPT, 'static-1, static-2', 'Healthy'],
    [KEPT, 'static-1', 'VolumeUnconfirmed'],
    [LOST, 'static-2', 'VolumeLost'],
  ])('answered with %s=%s gives %s, which lasts', (key, value, reason) => {
    const app = rebound({ hasDataSource: true });
    app.statefulSet.annotations[key] = value;
    const next = after(app, app);
    delete next.statefulSet.annotations[key];
    expect(viewOf(next).verdict.reason).toBe(reason);
  });

  it('names the earlier path, and ends when the app goes back', () => {
    const moved = after(postgres(DATA), postgres(`${DATA}/pgdata`));
    expect(viewOf(moved).loss!.question).toMatchObject({
      text: expect.stringContaining(
        'path /pgdata on its volume. Its data was in /.',
      ),
      yes: expect.stringContaining(`${KEPT}=/pgdata`),
    });
    expect(viewOf(after(moved, postgres(DATA))).loss).toBeUndefined();
  });

  it('is asked for another subPath, but not for a further mount', () => {
    const mounting = (...paths: string[]) => {
      const app = chartApp();
      const [mount] = app.pods[0].mounts;
      app.pods[0].mounts = paths.map(subPath => ({ ...mount, subPath }));
      return app;
    };
    expect(
      viewOf(after(mounting('a'), mounting('b'))).loss?.question,
    ).toBeDefined();
    expect(
      viewOf(after(mounting('a'), mounting('a', 'b'))).loss,
    ).toBeUndefined();
  });

  it("is asked if a hostPath's pod runs on another node", () => {
    const on = (nodeName: string) => {
      const app = chartApp();
      const volumes = [{ name: 'data', source: 'hostPath', path: '/srv/data' }];
      Object.assign(app.statefulSet, {
        claimTemplates: [],
        templateVolumes: volumes,
      });
      Object.assign(app.pods[0], { volumes, nodeName, uid: nodeName });
      return { ...app, claims: [], persistentVolumes: [] };
    };
    expect(
      viewOf(after(on('node-1'), on('node-2'))).loss!.question,
    ).toMatchObject({
      changes: ['db-0@node-2'],
      text: expect.stringContaining('on node-1'),
    });
  });

  it("is not asked for a known snapshot, and the template's source is a loss", () => {
    const app = withSnapshots(
      rebound({ hasDataSource: true, filledFrom: `${PVC}-first` }),
    );
    expect(viewOf(app).loss).toBeUndefined();
    app.statefulSet.claimTemplates[0].sourceSnapshot = `${PVC}-first`;
    expect(viewOf(app).verdict.sentence).toContain(
      `only the data of VolumeSnapshot ${PVC}-first`,
    );
  });
});

it.each([
  ['open', 'VolumeLost', 'first'],
  ['ended', 'Healthy', undefined],
  ['restored', 'Healthy', undefined],
])("opens 0.11.0's record of a loss that is %s", (state, reason, offer) => {
  const app: any = withSnapshots(chartApp());
  const [claim] = app.claims;
  app.snapshots.items[0].takenAt = '2026-11-21T00:00:00Z';
  claim.creationTimestamp = '2026-11-22T00:00:00Z';
  if (state === 'restored')
    Object.assign(claim, {
      volumeName: 'pvc-staged',
      labels: { 'stateful-apps.io/last-restore': '1.1795219200' },
    });
  app.persistentVolumes[0].name = claim.volumeName;
  const setUid = app.statefulSet.uid;
  const stored = {
    ...{
      name: PVC,
      uid: claim.uid,
      createdAt: claim.creationTimestamp,
      setUid,
    },
    former: { uid: 'lost', setUid },
    ...(state !== 'restored' && { loss: { state } }),
  };
  app.claimRecord = { setUid, source: '', claims: [stored] };
  for (const inputs of [app, after(app, app)]) {
    const view = viewOf(inputs);
    expect([view.verdict.reason, offerOf(view)]).toEqual([reason, offer]);
    expect(alertOf(lossAlert, view)).toBeUndefined();
    expect(alertOf(statusAlert, view)?.told).toBe(
      offer && 'needs-person VolumeLost',
    );
  }
});

it('does not ask for the restore that is running', () => {
  const app = new RestoredApp(1);
  app.write();
  const request = {
    repair: 'restore-volumes',
    snapshot: app.snapshot(),
  } as const;
  app.lose(PVC);
  const inputs = app.inputs();
  const plan = app.plan(request);
  const latest = approvedRun(plan, {
    request,
    approvedAt: inputs.now,
    setUid: inputs.statefulSet.uid,
    steps: plan.steps.map((_, at) => ({
      notes: [],
      ...(at === 0 && { startedAt: inputs.now }),
    })),
  });
  const { verdict } = withOperation(assessWithClock(inputs, 1), { latest });
  expect(verdict.reason).toBe('VolumeLost');
  expect(verdict.next!.sentence).not.toMatch(/Restore that|accept the loss/);
});
