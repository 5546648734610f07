import { loadFixture } from '../../__fixtures__';
import { readRecording } from '../../__testUtils__/readRecording';
import { planOperation } from '../plan/planOperation';

const quorumKept = (inputs, request) =>
  planOperation(inputs, request).guards.find(it => it.guard === 'QuorumKept');

describe('while a Consul server joins', () => {
  const inputs = loadFixture('consul-one-lost-healing');

  it.each([{ repair: 'restart' }, { repair: 'restart-pod', ordinal: 0 }])(
    'the refusal of $repair says to wait',
    request => {
      expect(quorumKept(inputs, request)).toMatchObject({
        outcome: 'unknown',
        sentence: expect.stringMatching(
          /^This could cost the quorum now\. Wait for consul-headless-2 to join/,
        ),
      });
    },
  );
});

it('does not say to wait for a server without a quorum to join', () => {
  const inputs = loadFixture('consul-quorum-lost');
  expect(quorumKept(inputs, { repair: 'restart' })).toMatchObject({
    outcome: 'fail',
    sentence: expect.not.stringContaining('Wait for'),
  });
});

it('does not say to wait for a server that requires action', () => {
  const inputs = readRecording('corrupt-follower');
  const { sentence } = quorumKept(inputs, {
    repair: 'restart-pod',
    ordinal: 1,
  });
  expect(sentence).toMatch(/^Quorum would be lost temporarily/);
});
