import {
  OPERATIONS,
  titleOfRun,
} from '@stateful-apps/backstage-plugin-common/internal';
import { formatTime } from '../../../model/format';
import { backupsMessages } from '../../../translations/backups';
import { repairMessages } from '../../../translations/repair';
import { readPath } from '../../scaffolder/readPath';
import { repairName } from './repairName';
import { splitUndo } from './run';

const t = (key, values) =>
  readPath({ repair: repairMessages, backups: backupsMessages }, key).replace(
    /{{(\w+)}}/g,
    (_, name) => values[name],
  );

it.each(['quorum', 'restore', ...Object.keys(OPERATIONS)])(
  'begins the title of %s in Activity and reports with its name on the tab',
  repair => {
    const ref = { name: 'web' };
    const request = {
      repair,
      ordinal: 1,
      nodeId: 'a',
      member: 'b',
      claim: 'c',
      snapshot: 'd',
    };
    expect(titleOfRun({ request, ref })).toMatch(
      new RegExp(`^${repairName(request, ref, t)}`),
    );
  },
);

it('names a restore point by the time of its oldest snapshot', () => {
  const snapshots = [
    { set: 'd', takenAt: '2026-01-01T03:02:00Z' },
    { set: 'd', takenAt: '2026-01-01T03:00:00Z' },
    { set: 'e', takenAt: '2025-01-01T03:00:00Z' },
  ];
  const request = { repair: 'restore-volumes', snapshot: 'd', ordinal: 0 };
  expect(repairName(request, { name: 'web' }, t, snapshots)).toBe(
    `Restore web-0 to ${formatTime(snapshots[1].takenAt)}`,
  );
});

it('offers the undo of a restore as a button, only if the plan has promised it', () => {
  const all = { repair: 'restore-volumes', snapshot: 'replaced-v1' };
  const offers = [{ ...all, ordinal: 0 }, all, { ...all, snapshot: 'd' }];
  const promised = ['It is kept. To undo the restore, restore replaced-v1.'];
  expect(splitUndo(promised, offers)).toEqual({
    caveats: ['It is kept.'],
    undo: all,
  });
  expect(splitUndo(promised, [])).toEqual({ caveats: promised });
  const caveats = [
    'You can put it back by restoring replaced-v1, but it may not start.',
  ];
  expect(splitUndo(caveats, offers)).toEqual({ caveats });
});
