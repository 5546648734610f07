import { loadFixture } from '../../__fixtures__/loadFixture';
import { approvedRun } from '../__testUtils__/approvedRun';
import { withSnapshots } from '../__testUtils__/withSnapshots';
import { nextMove } from './nextMove';

const shifted = (at, seconds) =>
  new Date(Date.parse(at) + seconds * 1000).toISOString();

const endOf = (inputs, approvedAt, loss) =>
  nextMove(
    approvedRun(
      { steps: [], loss },
      { request: { repair: 'restart' }, approvedAt },
    ),
    inputs,
  ).state;

it.each([
  [-60, undefined, 'needs-person'],
  [-60, { hasOtherCopy: true }, 'needs-person'],
  [-60, {}, 'done'],
  [60, undefined, 'done'],
])(
  "a run that began %d s from Consul's loss, and stated %j, ends as %s",
  (seconds, loss, state) => {
    const inputs = loadFixture('consul-recreated-empty');
    expect(endOf(inputs, shifted(inputs.raft.lost.at, seconds), loss)).toBe(
      state,
    );
  },
);

it('is not done if a PVC was replaced by an empty one meanwhile', () => {
  const inputs = withSnapshots(loadFixture('web-two-identities'));
  expect(endOf(inputs, inputs.now)).toBe('done');
  const [claim] = inputs.claims;
  const volume = inputs.persistentVolumes.find(
    it => it.name === claim.volumeName,
  );
  for (const each of [claim, volume])
    each.creationTimestamp = shifted(inputs.now, 5);
  expect(endOf(inputs, inputs.now)).toBe('needs-person');
});
