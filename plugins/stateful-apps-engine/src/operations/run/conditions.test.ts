import { loadFixture } from '../../__fixtures__';
import { AppInputs, ConsulProbe } from '../../common';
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

  it('waits while one voter is not stable yet', () => {
    const inputs = loadFixture('consul-healthy');
    for (const { autopilot, at } of inputs.probes.values())
      if (autopilot) autopilot.servers[0].stableSince = at;
    expect(votersCondition.check(inputs, runOf(quorumLostInputs()))).toEqual({
      isMet: false,
      sentence: expect.stringContaining('have not been stable'),
    });
  });

  it.each([
    ['a voter probe', { waitsForVote: 'always' }, 0, false],
    ['another startup probe', { hasStartupProbe: true }, 0, false],
    ['no startup probe', {}, 0, true],
    [
      'a voter probe, and another pod replaced',
      { waitsForVote: 'always' },
      1,
      true,
    ],
  ])(
    'judges an unready voter in a restart, with %s',
    (_, traits, index, isMet) => {
      const inputs = configured();
      inputs.statefulSet.app.consul = traits;
      const [unready] = inputs.pods;
      unready.conditions = [{ type: 'Ready', status: 'False' }];
      const pods = [{ pod: inputs.pods[index].name, podUid: 'deleted' }];
      const run = runOf(quorumLostInputs(), 1);
      run.request = { repair: 'restart' };
      run.plan.steps = [{ action: { type: 'delete-pods', pods } }];
      expect(votersCondition.check(inputs, run)).toEqual({
        isMet,
        sentence: isMet
          ? 'All 3 servers are healthy voters.'
          : `A voter, but not ready yet: ${unready.name}.`,
      });
    },
  );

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
