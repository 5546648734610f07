import { loadFixture } from '../../__fixtures__';
import { AppInputs, ConsulProbe } from '../../model';
import { quorumLostInputs } from '../__testUtils__/quorumLostInputs';
import { runOf } from '../__testUtils__/runOf';
import { votersCondition } from './conditions';

/** Three voters that were well for 41 s when they were last asked. */
function configured(
  stabilizationMs?: number,
  since: Partial<ConsulProbe> = {},
): AppInputs {
  const inputs = loadFixture('consul-healthy');
  return {
    ...inputs,
    probes: new Map(
      [...inputs.probes].map(([uid, probe]) => [
        uid,
        { ...(probe as ConsulProbe), config: { stabilizationMs }, ...since },
      ]),
    ),
  };
}

describe('that all servers vote', () => {
  it('takes as long as an operator has set since the cluster formed', () => {
    const inputs = configured(10_000, { stabilizationMs: 42_000 });
    const run = runOf(quorumLostInputs());
    expect(votersCondition.check(inputs, run)).toEqual({
      isMet: false,
      sentence: 'All servers vote, and have yet to be well for 42 s.',
    });
  });

  it.each<[number | undefined, boolean, string]>([
    [undefined, true, 'All 3 servers vote, and are well.'],
    [40_000, true, 'All 3 servers vote, and are well.'],
    [42_000, false, 'All servers vote, and have yet to be well for 42 s.'],
    [3_600_000, false, 'All servers vote, and have yet to be well for 60 s.'],
  ])(
    'takes as long as autopilot is configured, %s ms, and no more than a minute',
    (stabilizationMs, isMet, sentence) => {
      const run = runOf(quorumLostInputs());
      expect(votersCondition.check(configured(stabilizationMs), run)).toEqual({
        isMet,
        sentence,
      });
    },
  );
});
