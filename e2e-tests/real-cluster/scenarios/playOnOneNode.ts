import {
  Recording,
  Scenario,
} from '../../../packages/practice-cluster/src/scenarios';
import { disturb } from '../cluster/disturb';
import { setRaftPort } from '../cluster/setRaftPort';
import { Run } from '../Run';
import { playScenario } from './playScenario';
import { SharedNode } from './SharedNode';

/**
 * Plays scenarios with the same node disruptions concurrently, then restores
 * the nodes.
 */
export async function playOnOneNode(
  run: Run,
  scenarios: readonly Scenario[],
  recordings: Recording[],
): Promise<void> {
  const isForAll = scenarios.some(({ steps }) =>
    steps.some(step => step.do === 'drain-all'),
  );
  // If all nodes are drained, `follower-1` is on the first node.
  const node = new SharedNode(run.workers[isForAll ? 0 : 1], scenarios.length);
  const restore = async () => {
    const { tool, kubectl } = run;
    if (!tool) return;
    for (const name of run.workers) {
      await tool.node(['start'], name);
      await tool.node(['plug'], name);
      await setRaftPort(tool, name, 'open');
      await kubectl.run(['uncordon', name]);
    }
    await tool.storage('on');
  };
  await disturb(async () => {
    await Promise.all(
      scenarios.map(scenario => playScenario(run, scenario, recordings, node)),
    );
  }, restore);
}
