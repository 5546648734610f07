import { loadFixture } from '../__fixtures__';
import { ANNOTATION_BACKUP_SCHEDULE } from '../common';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { createContext } from '../status/createContext';
import { protectionOf } from './protectionOf';

it.each([
  ['has snapshots', true, undefined, true],
  ['has no snapshots', false, undefined, undefined],
  ['has no snapshots, and the schedule off', false, 'off', undefined],
  ['has no snapshots, but a schedule to turn off', false, '6h', true],
])(
  'offers a schedule by whether it can work: %s',
  (_, hasClass, schedule, expected) => {
    const inputs = withSnapshots(loadFixture('web-two-identities'));
    if (!hasClass) inputs.snapshots.classes = [];
    if (schedule)
      inputs.statefulSet.annotations[ANNOTATION_BACKUP_SCHEDULE] = schedule;
    expect(protectionOf(createContext(inputs)).isSchedulable).toBe(expected);
  },
);
