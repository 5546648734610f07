import { explore } from './__testUtils__/explore';
import { RULES } from './__testUtils__/Rules';
import {
  deadHosts,
  diverged,
  losingMore,
  lost,
  outnumbered,
  outsideVoterWronglyOff,
  rollingOut,
  scaledToOne,
  stale,
  unequal,
  unnoticed,
  unseen,
  healthyCluster,
  withoutInfo,
  withoutTokens,
  withUnschedulablePod,
  wronglyConfirmedOff,
} from './__testUtils__/situations';
import { Invariant } from './__testUtils__/Violation';
import { World } from './__testUtils__/World';

/**
 * Explores every state from a start, and returns the shortest trace to a
 * violation, if any.
 */
function outcomeOf(start: World) {
  const { violation, trace, ends } = explore([start], RULES);
  return {
    violation: violation && [violation.message, ...trace!].join('\n'),
    isRepaired: ends.has('done'),
  };
}

describe('every execution of a quorum repair', () => {
  it.each([
    losingMore(lost('container', 1, 'replaced', 'replaced')),
    losingMore(lost('claim', 1, 'replaced', 'replaced')),
    losingMore(lost('emptyDir', 2, 'replaced', 'replaced')),
    lost('emptyDir', 1, 'replaced', 'replaced'),
    lost('emptyDir', 2, 'replaced', 'replaced', 'replaced'),
    lost('claim', 1, 'replaced', 'replaced', 'replaced', 'replaced'),
    unequal('emptyDir'),
    outnumbered(),
    stale(),
    // Their kubelets stop them once the partition heals.
    lost('emptyDir', 1, 'replaced while cut', 'replaced while cut'),
    unnoticed(),
    unequal('container'),
    losingMore(withoutTokens(lost('claim', 1, 'replaced', 'replaced'))),
    withoutTokens(lost('claim', 1, 'replaced while cut', 'replaced while cut')),
    withoutTokens(stale('claim')),
    deadHosts(true, 1, 2),
  ])('keeps all invariants, and can succeed: $trace.0', start => {
    expect(outcomeOf(start)).toEqual({ isRepaired: true });
  });

  it.each([
    healthyCluster('container'),
    healthyCluster('claim'),
    unseen(),
    rollingOut(),
    withUnschedulablePod(),
    lost('claim', 1, 'off', 'off'),
    lost('claim', 1, 'off', 'replaced'),
    deadHosts(true, 1),
    deadHosts(false, 1, 2),
    scaledToOne(),
    withoutInfo(),
    lost('emptyDir', 2, 'cut', 'cut'),
    lost('emptyDir', 1, 'cut', 'cut'),
    lost('emptyDir', 1, 'cut', 'replaced'),
    outsideVoterWronglyOff(),
    withoutTokens(unequal('claim')),
    withoutTokens(unequal('claim'), 2),
    withoutTokens(lost('claim', 1, 'off', 'replaced')),
    withoutTokens(lost('claim', 1, 'cut', 'cut')),
  ])('changes nothing before it is safe: $trace.0', start => {
    expect(outcomeOf(start)).toEqual({ isRepaired: false });
  });

  it.each([wronglyConfirmedOff(), diverged()])(
    'is never reported as done with diverged logs: $trace.0',
    start => {
      const ignores: Invariant[] = ['I2', 'I3', 'I4', 'I5'];
      const { violation, ends } = explore([start], {
        ...RULES,
        ignores,
      });
      expect(violation).toBeUndefined();
      expect(ends.has('needs-person')).toBe(true);
    },
  );
});
