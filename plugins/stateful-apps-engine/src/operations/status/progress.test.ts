import { approvedRun } from '../__testUtils__/approvedRun';
import { describeData } from './progress';

it.each([
  [{ counts: { keys: 3 } }, /^The data is restored/],
  [{ counts: { keys: 0 } }, /has no keys/],
  [{ counts: { keys: 1 }, isDuringLoss: true }, /lacks the lost data/],
])('describes the restored backup %j', (backup, sentence) => {
  const run = approvedRun(
    { steps: [{ action: { type: 'restore-backup' } }], survivors: [], backup },
    { request: { repair: 'restore' }, steps: [{ notes: [], outcome: 'done' }] },
  );
  expect(describeData(run)).toMatch(sentence);
});
