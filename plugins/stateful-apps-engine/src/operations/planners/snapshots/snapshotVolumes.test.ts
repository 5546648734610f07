import {
  chartApp,
  makeUnready,
  refusalOf,
} from '../../../__testUtils__/chartApp';
import { offerVolumeOperations, summarizeApp } from '../../../common';
import { assessApp } from '../../../status/assessApp';
import { withSnapshots } from '../../__testUtils__/withSnapshots';
import { planRepair } from '../../plan/planRepair';

let app;
beforeEach(() => {
  app = withSnapshots(chartApp({ replicas: 2 }));
});

const take = more => planRepair(app, { repair: 'snapshot-volumes', ...more });
const remove = snapshot =>
  planRepair(app, { repair: 'delete-snapshot', snapshot });

describe('snapshot-volumes', () => {
  it('flushes first, and copies no selecting label and no owner', () => {
    app.claims[1].labels = { 'app.kubernetes.io/instance': 'db' };
    const { steps, notes } = take({ ordinal: 1, name: 'before' });
    const { manifests, sync } = steps[0].action;
    expect(sync).toMatchObject([{ pod: 'db-1', dataPath: '/data' }]);
    expect(manifests.map(it => it.metadata)).toEqual([
      {
        name: 'data-db-1-before',
        namespace: 'course',
        labels: {
          app: 'db-auxiliary',
          'app.kubernetes.io/instance': 'db-auxiliary',
        },
        annotations: expect.anything(),
      },
    ]);
    expect(notes.join()).toMatch(
      /crash-consistent.*not a verified backup.*deleting the namespace/,
    );
  });

  it('works on a broken app, and numbers the sets of one day', () => {
    makeUnready(app, 0, 1);
    app.snapshots.items[0].set = '2026-11-22';
    expect(take().why).toContain('2026-11-22-2');
  });

  it.each(['first', 'replaced-v1'])('refuses the name %s', name => {
    expect(refusalOf(take({ name }))).toContain('is taken');
  });

  it('offers rescue-claim for a Terminating PVC', () => {
    app.claims[0].deletionTimestamp = app.now;
    expect(refusalOf(take())).toContain('Rescue the data');
    expect(refusalOf(take({ ordinal: 1 }))).toBe('');
  });

  it.each([
    ['no CSI driver', () => delete app.persistentVolumes[0].driver],
    ['no VolumeSnapshotClass', () => app.snapshots.classes.pop()],
    ['no CRDs', () => (app.snapshots = { items: [], unreadable: 'no CRDs' })],
  ])('reports %s, and the status stays', (sentence, change) => {
    const { verdict } = assessApp(app, 1);
    change();
    const view = assessApp(app, 1);
    expect(refusalOf(take())).toContain(sentence);
    expect(view.snapshots.unavailable).toContain(sentence);
    expect(view.verdict).toEqual(verdict);
    expect(offerVolumeOperations(view)).not.toContainEqual({
      repair: 'snapshot-volumes',
    });
  });
});

describe('delete-snapshot', () => {
  it("deletes a set, but not another tool's snapshot", () => {
    expect(remove('first').steps[0].action.snapshots).toHaveLength(2);
    delete app.snapshots.items[0].set;
    expect(refusalOf(remove('data-db-0-first'))).toContain('Another tool');
  });

  it('says if it is the only set, or the only scheduled one', () => {
    const notes = () => remove('first').notes.join();
    expect(notes()).toContain("first is the app's only set.");
    const { items } = app.snapshots;
    items.push({ ...items[0], name: 'other', set: 'second' });
    expect(notes()).not.toContain('only');
    for (const each of items.slice(0, 2)) each.auto = { setSize: 2 };
    expect(notes()).toContain("first is the app's only scheduled set.");
  });

  it('states a loss if the PVC is gone', () => {
    app.claims.pop();
    expect(remove('first').loss.sentence).toContain('last copy');
  });
});

describe('a long list of snapshots', () => {
  it.each([
    ['set', undefined],
    ['scheduledSet', undefined],
    ['uid', 2900],
  ])('offers an old set after thousands with their own %s', (key, omitted) => {
    const { items } = app.snapshots;
    const newer = {
      ...items[0],
      set: undefined,
      takenAt: '2099-01-01T00:00:00Z',
    };
    for (let i = 0; i < 3000; i++)
      items.push({ ...newer, name: `s${i}`, [key]: `run-${i}` });
    const view = assessApp(app, 1);
    expect(view.snapshots.omitted).toBe(omitted);
    expect(
      offerVolumeOperations(view).filter(
        it => it.snapshot === 'first' && !('ordinal' in it),
      ),
    ).toEqual([
      { repair: 'restore-volumes', snapshot: 'first' },
      { repair: 'delete-snapshot', snapshot: 'first' },
    ]);
  });
});

describe('the newest snapshot', () => {
  it('is no backup', () => {
    const view = assessApp(app, 1);
    expect(view.snapshots.items[0].deletionPolicy).toBe('Delete');
    expect(summarizeApp(view).snapshotAt).toBe(app.snapshots.items[0].takenAt);
    expect(summarizeApp(view).backup).toBeUndefined();
  });

  it.each([
    { isReady: false },
    { appUid: 'earlier' },
    { deletionTimestamp: '2026-11-22T10:00:00Z' },
  ])('is none with %j', change => {
    for (const each of app.snapshots.items) Object.assign(each, change);
    expect(summarizeApp(assessApp(app, 1)).snapshotAt).toBeUndefined();
  });
});
