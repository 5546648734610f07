import {
  compareWithPractice,
  followsPlan,
  Recording,
  SCENARIOS,
} from '../../../packages/practice-cluster/src/scenarios';
import { Report } from '../Report';

/**
 * The practice cluster must show what the real one has shown. To be called when
 * no scenario is watched any more: to simulate one holds this process up for so
 * long that servers of the others would be recorded as silent.
 */
export async function compareAllWithPractice(
  report: Report,
  recordings: readonly Recording[],
  signal: AbortSignal,
): Promise<void> {
  // Without our API beside it the practice cluster has no plan to follow.
  for (const scenario of SCENARIOS.filter(each => !followsPlan(each))) {
    const real = recordings.find(each => each.scenario === scenario.name);
    if (!real) continue;
    signal.throwIfAborted();
    await report.check(
      `as on the practice cluster: ${scenario.title}`,
      async () => {
        const differences = await compareWithPractice(scenario, real);
        if (differences.length) throw new Error(differences.join('\n'));
      },
    );
  }
}
