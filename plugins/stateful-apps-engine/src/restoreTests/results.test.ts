import { annotated } from '../__testUtils__/chartApp';
import { planRepair } from '../operations/plan/planRepair';
import { HOUR, POSTGRES, TestedApp, WEEK } from './__testUtils__/TestedApp';
import { awaitsNewSet, gaveWay, notTested } from '.';

const rows = (count: number, tables = 2) =>
  `Passed tables=${tables} rows=${count}.`;

let app: TestedApp;
beforeEach(() => {
  app = new TestedApp();
});

it('tests the first set at once, says what it proved, and waits a week', () => {
  expect(app.status).toMatchObject({ state: 'never', schedule: '7d' });
  expect(app.due).toMatchObject({ engine: 'postgresql', copy: 'set-1' });
  app.run(rows(50_000));
  expect(app.status).toMatchObject({
    state: 'passed',
    reason: expect.stringContaining('read 2 tables with 50,000 rows.'),
    last: { usableSeconds: 60 },
  });
  const newest = app.takeSet();
  expect(app.due).toBeUndefined();
  app.pass(WEEK);
  expect(app.due).toMatchObject({ copy: newest, trigger: 'schedule' });
  expect(app.alert()).toBeUndefined();
});

it("does not show readable files as a database's pass", () => {
  app = new TestedApp({ image: 'example/db' });
  app.run('Passed files=3 bytes=900.');
  expect(app.status.state).toBe('readable');
});

it('raises no state by a pass', () => {
  delete app.inputs.snapshots.classes[0].copyLocation;
  app.inputs.persistentVolumes[0].pinnedToNodes = undefined;
  app.run(rows(1));
  expect(app.view.protection).toMatchObject({
    state: 'unknown',
    test: { state: 'passed' },
  });
});

describe('after a failure', () => {
  beforeEach(() => {
    app.run(rows(50_000));
    app.takeSet();
    app.run('Damaged.');
  });

  it('is Failing, names the last pass, and waits for one new set', () => {
    expect(app.view.protection).toMatchObject({
      state: 'failing',
      code: 'TestFailed',
    });
    expect(app.alert()).toMatchObject({
      severity: 'high',
      description: expect.stringContaining('last copy that passed is set-1'),
    });
    expect([awaitsNewSet(app.inputs), app.due]).toEqual([true, undefined]);
    const copy = app.takeSet();
    expect(awaitsNewSet(app.inputs)).toBe(false);
    expect(app.due).toMatchObject({ copy, trigger: 'retest' });
  });

  it('says that only the copy was damaged if the new one passes', () => {
    app.alert();
    app.takeSet();
    app.run(rows(50_000));
    expect(app.view.protection!.state).toBe('protected');
    expect(app.alert()!.description).toContain('not the live data');
  });

  it('blames the live data if the new one fails, and then tests daily', () => {
    app.takeSet();
    app.run('Damaged.');
    expect(app.alert()!.description).toContain('live data is probably');
    expect(awaitsNewSet(app.inputs)).toBe(false);
    app.takeSet();
    expect(app.due).toBeUndefined();
    app.pass(24 * HOUR);
    app.run('Damaged.');
    expect(app.alert()).toBeUndefined();
  });

  it.each([
    ['an older copy that passes', rows(50_000), { snapshot: 'set-1' }],
    ['a test without a result', 'NotOpened.', {}],
  ])('stays Failing after %s', (_, end, request) => {
    app.takeSet();
    app.run(end, request);
    expect(app.status.state).toBe('failed');
  });

  it('keeps the set that passed, however many fail', () => {
    for (let count = 0; count < 30; count++) {
      app.takeSet();
      app.run('Damaged.');
      expect(app.prune()).toContain('set-1');
    }
    expect(app.prune()).toHaveLength(3);
  });

  it("keeps no set that would block the next one on vSphere's limit", () => {
    app.inputs.persistentVolumes[0].driver = 'csi.vsphere.vmware.com';
    app.takeSet();
    expect(app.prune()).toEqual(['set-2', 'set-3']);
    expect(app.status.reason).toContain('is no longer available');
  });

  it('offers the copy that passed after a loss, and warns of the other', () => {
    app.loseVolumes();
    expect(app.view.verdict.next!.requests![0].snapshot).toBe('set-1');
    const risksOf = (snapshot: string) =>
      planRepair(app.inputs, { repair: 'restore-volumes', snapshot })!.risks;
    const risk = expect.objectContaining({ code: 'CopyFailedTest' });
    expect(risksOf('set-2')).toContainEqual(risk);
    expect(risksOf('set-1') ?? []).not.toContainEqual(risk);
    expect(app.view.snapshots!.items.map(it => it.test)).toEqual([
      'failed',
      'passed',
    ]);
  });
});

it('is not Failing for an old copy once a newer one has passed', () => {
  app.takeSet();
  app.run(rows(1));
  app.run('Damaged.', { snapshot: 'set-1' });
  expect(app.status.state).toBe('passed');
});

describe('less data', () => {
  beforeEach(() => {
    app.run(rows(50_000));
    app.takeSet();
  });

  it('passes with a note, and keeps the earlier set for 30 days', () => {
    expect(app.run(rows(24_999))).toMatchObject({ code: 'Shrunk' });
    expect(app.alert()).toBeUndefined();
    for (let week = 1; week <= 5; week++) {
      app.pass(WEEK);
      app.takeSet();
      expect(app.run(rows(24_999)).code).toBeUndefined();
      expect(app.prune().includes('set-1')).toBe(week < 5);
    }
  });

  it.each([
    [rows(0, 0), 'Emptied', 'passed'],
    ['NoFiles.', 'NoFiles', 'not-tested'],
  ])('fails with %s until somebody accepts it', (end, code, next) => {
    const failed = app.run(end);
    expect(app.status).toMatchObject({ isAcceptable: true, last: { code } });
    failed.acceptedBy = 'user:default/owner';
    expect(app.status.state).toBe('never');
    app.takeSet();
    expect(app.run(end).state).toBe(next);
  });

  it('is compared with nothing, and never tested, after an accepted loss', () => {
    app.loseVolumes();
    app.takeSet();
    app.pass(WEEK);
    expect(app.due).toBeUndefined();
    app.inputs.statefulSet.annotations['stateful-apps.io/accepted-loss'] =
      app.view.loss!.at;
    expect(app.status.state).toBe('never');
    expect(app.run(rows(0, 0))).toMatchObject({ state: 'passed' });
  });
});

it('fails no Redis whose keys have expired, or that has saved nothing yet', () => {
  app = new TestedApp({ image: 'redis' });
  expect(app.run('NoFiles.').state).toBe('not-tested');
  app.run('Passed keys=900.');
  app.takeSet();
  expect(app.run('Passed keys=0.')).toMatchObject({ code: 'Shrunk' });
  app.takeSet();
  expect(app.run('NoFiles.').state).toBe('failed');
});

describe('a test without a result', () => {
  it('is repeated after an hour, and the second notifies once', () => {
    app.run('OutOfMemory.');
    expect([app.alert(), app.due]).toEqual([undefined, undefined]);
    app.pass(HOUR);
    expect(app.due).toBeDefined();
    app.run('');
    expect(app.alert()).toMatchObject({ severity: 'normal' });
    app.run('');
    expect(app.alert()).toBeUndefined();
    expect(app.view.protection!.state).toBe('protected');
  });

  it.each([['NoProgram.'], [gaveWay('of a drain')]])(
    'notifies nobody of %j',
    end => {
      app.run(end);
      app.run(end);
      expect(app.alert()).toBeUndefined();
    },
  );

  it('runs again two minutes after it gave way', () => {
    app.run(gaveWay('of a drain'));
    expect([app.status.state, app.due]).toEqual(['never', undefined]);
    app.pass(120_000);
    expect(app.due).toBeDefined();
  });

  it('makes protection Unknown if the driver refuses twice', () => {
    const states = [1, 2].map(() => {
      app.run(notTested('SnapshotRefused', 'Refused.'));
      return app.view.protection!.state;
    });
    expect(states).toEqual(['protected', 'unknown']);
  });
});

describe('replicas', () => {
  it('are tested in turn, and the app is as tested as the least tested', () => {
    app = new TestedApp({ ...POSTGRES, replicas: 2 });
    expect(app.run(rows(9)).ordinal).toBe(0);
    expect(app.status).toMatchObject({
      state: 'never',
      reason: 'No copy of db-1 has been tested.',
    });
    expect(app.run(rows(1))).toMatchObject({ ordinal: 1, state: 'passed' });
    expect([app.status.state, app.due]).toEqual(['passed', undefined]);
  });

  it('share one test if they are stated to copy each other', () => {
    const metadata = annotated('replication', 'primary');
    app = new TestedApp({ ...POSTGRES, replicas: 2, metadata });
    app.run(rows(9));
    expect([app.status.state, app.due]).toEqual(['passed', undefined]);
  });
});
