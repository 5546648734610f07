import {
  OPERATIONS,
  titleOfRun,
} from '@stateful-apps/backstage-plugin-common/internal';
import { backupsMessages } from '../../../translations/backups';
import { repairMessages } from '../../../translations/repair';
import { readPath } from '../../scaffolder/readPath';
import { repairName } from './repairName';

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
