import { loadFixture, withSnapshots } from '../../testUtils';
import { projectObject, SNAPSHOT_KEYS } from '../../common';
import { scheduledSets } from '../../operations/planners/snapshots/scheduledSets';
import { createContext } from '../createContext';
import { snapscheduler } from '../../protection/sources/snapscheduler';
import { retainedSetsView } from './importCommands';
import { findRetained, nameRetained } from './retainedSnapshots';
import { snapshotsView } from './snapshots';

const at = (day: number) => `2026-11-0${day}T03:00:00Z`;

function content(name: string, day = 1, spec = {}, status = {}) {
  const uid = `${name}.${day}`;
  return projectObject('volumesnapshotcontents', {
    metadata: { name: `content-${uid}`, uid, creationTimestamp: at(day) },
    spec: {
      driver: 'csi.example.com',
      deletionPolicy: 'Retain',
      source: { volumeHandle: 'volume' },
      volumeSnapshotRef: { namespace: 'shop', name, uid: `of-${uid}` },
      ...spec,
    },
    status: {
      readyToUse: true,
      snapshotHandle: `handle-${uid}`,
      creationTime: Date.parse(at(day)) * 1e6,
      ...status,
    },
  });
}

function retained(contents, snapshots = []) {
  const named = name => snapshots.find(it => it.name === name);
  const isClaim = name => /^data-pg-15-\d+$/.test(name);
  return nameRetained(findRetained(contents, named), isClaim, named);
}
const names = (...args: Parameters<typeof retained>) =>
  retained(...args)
    .map(it => `${it.claim} ${it.set} ${it.takenAt}`)
    .sort();

const NAME = 'data-pg-15-0-2026-11-01';

describe('a retained content', () => {
  it('has the PVC and set of its name, and its original time', () => {
    expect(names([content(NAME), content('other-0-first')])).toEqual([
      `data-pg-15-0 2026-11-01 ${at(1)}`,
    ]);
  });

  it.each([
    ['has its snapshot', content(NAME), [{ name: NAME, uid: `of-${NAME}.1` }]],
    ['is to be deleted', content(NAME, 1, { deletionPolicy: 'Delete' }), []],
    ['never became ready', content(NAME, 1, {}, { readyToUse: false }), []],
  ])('is not one that %s', (_, facts, snapshots) => {
    expect(retained([facts], snapshots)).toEqual([]);
  });

  it('is not listed while it is imported, and is then imported under a new name', () => {
    const source = { snapshotHandle: `handle-${NAME}.1` };
    const [original, imported] = [content(NAME), content(NAME, 2, { source })];
    const unbound = {
      ...imported,
      snapshot: { namespace: 'shop', name: NAME },
    };
    const [first] = retained([original]);
    expect(retained([original, unbound])).toEqual([first]);
    expect(
      retained(
        [original, imported],
        [{ name: NAME, uid: imported.snapshot.uid }],
      ),
    ).toEqual([]);
    expect(retained([imported, original])).toEqual([
      { ...first, importName: expect.not.stringContaining(first.importName) },
    ]);
  });

  it('never joins another set of the same name', () => {
    const contents = [
      content('data-pg-15-0-a', 1),
      content('data-pg-15-1-a', 1),
      content('data-pg-15-0-a', 2),
    ];
    expect(names(contents, [{ name: 'data-pg-15-0-a', uid: 'new' }])).toEqual([
      `data-pg-15-0 a-2 ${at(2)}`,
      `data-pg-15-0 a-3 ${at(1)}`,
      `data-pg-15-1 a-3 ${at(1)}`,
    ]);
  });
});

describe('the import commands', () => {
  it('keep Retain, leave the retained content alone and quote its handle', () => {
    const facts = content(NAME, 1, {}, { snapshotHandle: "a'; $(b)" });
    const [{ command }] = retainedSetsView(retained([facts]), 9).retained.items;
    expect(command).toContain('"deletionPolicy":"Retain"');
    expect(command).toContain(`"snapshotHandle":"a'\\''; $(b)"`);
    expect(command).not.toContain(facts.name);
  });

  it('are printed for the newest whole sets only', () => {
    const all = retained(
      [1, 2, 3].flatMap(day =>
        [0, 1].map(ordinal => content(`data-pg-15-${ordinal}-d${day}`, day)),
      ),
    );
    expect(retainedSetsView(all, 5).retained).toMatchObject({
      items: [{ name: 'd3' }, { name: 'd2' }],
      omitted: 1,
    });
    expect(retainedSetsView(all, 1).retained.items[0].contents).toHaveLength(2);
  });
});

describe('an import', () => {
  function appWith(annotations: object, name = 'www-web-0-night') {
    const app = withSnapshots(loadFixture('web-two-identities'));
    const { namespace, uid } = app.statefulSet;
    app.snapshots.items = [
      projectObject('volumesnapshots', {
        metadata: {
          name,
          namespace,
          uid: 'import',
          creationTimestamp: app.now,
          annotations: { [SNAPSHOT_KEYS.appUid]: uid, ...annotations },
        },
        spec: { source: { volumeSnapshotContentName: 'imported' } },
        status: { readyToUse: true, creationTime: app.now },
      }),
    ];
    return app;
  }
  const viewOf = app => snapshotsView(createContext(app)).items[0];

  it("has the PVC of its original name, and is foreign despite the app's UID", () => {
    expect(viewOf(appWith({ [SNAPSHOT_KEYS.set]: 'night' }))).toMatchObject({
      claim: 'www-web-0',
      set: 'night',
      isImported: true,
      isForeign: true,
    });
  });

  it('can state an earlier time, but no later one', () => {
    const stating = (takenAt: string) =>
      appWith({ [SNAPSHOT_KEYS.takenAt]: takenAt });
    const old = '2020-01-01T00:00:00Z';
    expect(viewOf(stating(old)).takenAt).toBe(old);
    const app = stating('2099-01-01T00:00:00Z');
    expect(viewOf(app).takenAt).toBe(app.now);
  });

  it('belongs to no schedule, so it neither expires nor protects', () => {
    const scheduled = appWith({
      [SNAPSHOT_KEYS.set]: 'night',
      [SNAPSHOT_KEYS.trigger]: 'schedule',
      [SNAPSHOT_KEYS.installation]: 'here',
      [SNAPSHOT_KEYS.claimUid]: 'claim',
      [SNAPSHOT_KEYS.setSize]: '1',
    });
    expect(scheduled.snapshots.items[0].auto).toBeUndefined();
    expect(scheduledSets(scheduled)).toEqual([]);
    const ofTool = appWith({ [SNAPSHOT_KEYS.sourceClaim]: 'www-web-0' });
    ofTool.snapshots.inherited = ['import'];
    ofTool.snapshots.items[0].scheduledSet = 'night';
    expect(snapscheduler.reports(createContext(ofTool))).toEqual([]);
  });
});
