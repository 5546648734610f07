import { compareRecordings } from './compareRecordings';
import { PracticeClusterStage } from './PracticeClusterStage';
import { Recording } from './Recording';
import { runScenario } from './runScenario';
import { DataPlace, Scenario } from './Scenario';
import { ClusterStage } from './Stage';

/** Some scenarios depend on chance, such as the election winner or timing. */
const SEEDS = 25;

/** Prepares a healthy app with the requested kind of storage. */
type Prepare = (seed: number, data: DataPlace) => Promise<ClusterStage>;

const prepareAlone: Prepare = (seed, data) =>
  new PracticeClusterStage(seed, data).prepare();

/**
 * Plays a scenario with different seeds until a run matches the real recording.
 *
 * @returns the differences of the closest run; empty if one matched.
 */
export async function compareWithPractice(
  scenario: Scenario,
  real: Recording,
  prepare = prepareAlone,
): Promise<string[]> {
  const { steps, otherwise } = scenario;
  let fewest: string[] | undefined;
  for (const way of [steps, otherwise?.steps]) {
    if (!way) continue;
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const stage = await prepare(seed, scenario.data);
      const { recording } = await runScenario(
        { ...scenario, steps: way },
        stage,
      );
      const differences = compareRecordings(recording, real);
      if (differences.length === 0) return [];
      if (!fewest || differences.length < fewest.length) fewest = differences;
    }
  }
  return fewest ?? [];
}
