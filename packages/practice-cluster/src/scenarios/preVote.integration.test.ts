import { PracticeClusterStage } from './PracticeClusterStage';
import { runScenario } from './runScenario';
import { SCENARIOS } from './SCENARIOS';

jest.setTimeout(60_000);

const scenario = SCENARIOS.find(({ name }) => name === 'follower-unplugged')!;

/** What the server that led at the start reports over time. */
async function reportsOfLeader(extraArgs: string[]) {
  const stage = new PracticeClusterStage(1, scenario.data);
  await stage.prepare(extraArgs);
  const { recording } = await runScenario(scenario, stage);
  return recording.tracks['server leader'].map(({ value }) => value);
}

describe('a follower that returns from a partition', () => {
  it('does not disturb the leader', async () => {
    expect(await reportsOfLeader([])).toEqual(['has a leader']);
  });

  it('forces an election if pre-vote is disabled', async () => {
    expect(await reportsOfLeader(['-hcl=raft_prevote_disabled=true'])).toEqual([
      'has a leader',
      'has no leader',
      'has a leader',
    ]);
  });
});
