import { t } from '../../../__testUtils__/englishText';
import { runName } from './repairName';

const RESTORE = { repair: 'restore', backup: 'a' };

it.each([
  [{ repair: 'scale', replicas: 0 }, undefined, 'Scale to 0 replicas'],
  [RESTORE, { trigger: 'manual' }, 'Restore the backup'],
  [RESTORE, { trigger: 'safety' }, 'Undo: Restore the backup'],
])('names the run %j with the backup %j', (request, backup, name) => {
  const run = { request, ref: { name: 'db' }, plan: { backup } };
  expect(runName(run, t)).toBe(name);
});
