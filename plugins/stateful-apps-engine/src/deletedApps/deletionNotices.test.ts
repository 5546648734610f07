import { DeletedAppView } from '../common';
import { deletionNotice, isShortLived } from './deletionNotices';

const app = (name: string, more?: Partial<DeletedAppView>): DeletedAppView => ({
  ref: { cluster: 'east', namespace: name, name },
  deletedAt: '2026-11-22T10:00:00Z',
  claims: [],
  volumes: [],
  secrets: [],
  pods: [],
  snapshots: [],
  backups: [],
  unknown: [],
  ...more,
});

it('names the apps with remains first, and counts them', () => {
  const apps = Array.from({ length: 500 }, (_, i) =>
    app(`a${i}`, i < 490 ? {} : { claims: [`data-a${i}-0`] }),
  );
  const { title, description, first } = deletionNotice(apps);
  expect([title, first.name]).toEqual(['500 apps were deleted', 'a490']);
  expect(description).toMatch(
    /Z: a490\/a490 on east.*Data of 10 apps remains.*PVCs: data-a490-0/,
  );
});

it('says that nothing was found only if the retained contents were checked', () => {
  const told = (more?: Partial<DeletedAppView>) =>
    deletionNotice([app('db', more)]).description;
  expect(told()).toContain('No remaining');
  for (const more of [{ snapshots: ['a'] }, { unknown: ['snapshots'] }])
    expect(told(more as object)).not.toContain('No remaining');
  expect(told({ snapshotContents: ['a'] })).toMatch(
    /last copy.*import.*: a\.$/,
  );
  expect(told({ unknown: ['snapshotContents'] })).toMatch(
    /db\. These could not be checked.*VolumeSnapshotContents\.$/,
  );
});

it.each([
  ['2026-11-16T10:00:00Z', {}, true],
  ['2026-11-15T09:59:00Z', {}, false],
  [undefined, {}, false],
  ['2026-11-22T09:00:00Z', { unknown: ['backups'] }, false],
  [
    '2026-11-22T09:00:00Z',
    { backups: [{ id: 'a', createdAt: '2026-11-01T00:00:00Z' }] },
    false,
  ],
])('an app from %s with %j is short-lived: %s', (createdAt, more, expected) => {
  expect(isShortLived(app('a', more as object), createdAt)).toBe(expected);
});
