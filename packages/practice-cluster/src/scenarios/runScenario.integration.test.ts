import { compareRecordings } from './compareRecordings';
import { lose, node, watch } from './played/steps';
import { PracticeClusterStage } from './PracticeClusterStage';
import { runScenario } from './runScenario';
import { Step } from './Scenario';

jest.setTimeout(60_000);

async function record(...steps: Step[]) {
  const { recording } = await runScenario(
    { name: 'any', title: 'Any', data: 'container', tells: [], steps },
    await new PracticeClusterStage(1, 'container').prepare(),
  );
  return recording;
}

describe('a recording', () => {
  it('is the same whether replacements rejoin before or after the last step', async () => {
    const loss = lose('follower-1', 'follower-2');
    const before = await record(loss, watch(100));
    const after = await record(loss, watch(25));

    expect(compareRecordings(before, after)).toEqual([]);
    expect(after.length).toBeLessThan(before.length);
  });

  it('does not wait for a server that is down', async () => {
    const { length } = await record(node('power-cut', 'follower-1'), watch(25));

    expect(length).toBeLessThan(30);
  });
});
