import { CONSUL_VERSION } from '../../../packages/practice-cluster/src/programs/consul/consulVersion';
import {
  compareWithPractice,
  followsPlan,
  Recording,
  SCENARIOS,
} from '../../../packages/practice-cluster/src/scenarios';
import { Report, Skip } from '../Report';

/**
 * On Consul 1.14.11, the follower of this scenario loses a write that it keeps
 * on the simulated version.
 */
const KNOWN_DIFFERENCE = {
  scenario: 'old-server-returns',
  consul: '1.14.11',
  subject: 'majority on follower-1',
};

/**
 * Checks that the practice cluster reproduces the real recordings. Call it
 * after all scenarios have finished: simulating blocks this process for so long
 * that the servers of a running scenario would be recorded as silent.
 */
export async function compareAllWithPractice(
  report: Report,
  recordings: readonly Recording[],
  signal: AbortSignal,
): Promise<void> {
  // Without a backend, the practice cluster has no plan to follow.
  for (const scenario of SCENARIOS.filter(each => !followsPlan(each))) {
    const real = recordings.find(each => each.scenario === scenario.name);
    if (!real) continue;
    signal.throwIfAborted();
    await report.check(
      `as on the practice cluster: ${scenario.title}`,
      async () => {
        const differences = await compareWithPractice(scenario, real);
        if (differences.length === 0) return;
        const { consul, subject } = KNOWN_DIFFERENCE;
        if (
          scenario.name === KNOWN_DIFFERENCE.scenario &&
          report.consulVersions.has(consul) &&
          differences.every(it => it.startsWith(`${subject}:`))
        ) {
          throw new Skip(
            `known to differ on Consul ${consul}; the practice cluster simulates ${CONSUL_VERSION}: ${differences.join(
              '; ',
            )}`,
          );
        }
        throw new Error(differences.join('\n'));
      },
    );
  }
}
