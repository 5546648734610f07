import { FeatureContext } from '../../core/FeatureContext';
import { RepairActivity } from '../scheduler/RepairActivity';
import { RestoreTests } from './RestoreTests';
import { TestSettings } from './settings';
import { sweepTests } from './sweepTests';
import { TestPods } from './TestPods';
import { TestRunner } from './TestRunner';
import { TestTable } from './TestTable';

/** Creates the service of restore tests, and what runs them in the background. */
export function createRestoreTests(
  options: FeatureContext & {
    testTable: TestTable;
    testSettings: TestSettings;
  },
) {
  const parts = {
    ...options,
    pods: new TestPods(options),
    repairs: new RepairActivity(options.knex),
  };
  const runner = new TestRunner(parts);
  const service = new RestoreTests(options);
  service.onRequested = () => runner.wake();
  return {
    service,
    memories: [options.testTable],
    start(shutdown: AbortSignal): void {
      if (options.testSettings.repair.off !== undefined) return;
      void runner.run(shutdown);
      void sweepTests(parts, shutdown);
    },
  };
}
