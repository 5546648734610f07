import { loadFixture } from '../../__fixtures__';
import { AppInputs, ConsulProbe } from '../../model';
import { quorumLostInputs } from '../__testUtils__/quorumLostInputs';
import { runOf } from '../__testUtils__/runOf';
import { votersCondition } from './conditions';

/** Three voters that had been healthy for 41 s at the last probe. */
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

describe('the voters condition', () => {
  it('waits for a stabilization time that was changed after the cluster formed', () => {
    const inputs = configured(10_000, { stabilizationMs: 42_000 });
    const run = runOf(quorumLostInputs());
    expect(votersCondition.check(inputs, run)).toEqual({
      isMet: false,
      sentence:
        'All servers are voters, but have not been stable for 42 s yet.',
    });
  });

  it.each<[number | undefined, boolean, string]>([
    [undefined, true, 'All 3 servers are healthy voters.'],
    [40_000, true, 'All 3 servers are healthy voters.'],
    [
      42_000,
      false,
      'All servers are voters, but have not been stable for 42 s yet.',
    ],
    [
      3_600_000,
      false,
      'All servers are voters, but have not been stable for 60 s yet.',
    ],
  ])(
    'waits for the configured stabilization time, %s ms, but at most a minute',
    (stabilizationMs, isMet, sentence) => {
      const run = runOf(quorumLostInputs());
      expect(votersCondition.check(configured(stabilizationMs), run)).toEqual({
        isMet,
        sentence,
      });
    },
  );
});
