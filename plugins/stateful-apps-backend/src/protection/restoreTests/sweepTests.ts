import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  testedAppOf,
  testIdIn,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Clock, sleep } from '../../lib/clock';
import { repairDisabledReason } from '../../lib/repairSettings';
import { ClusterStore, FleetWatcher } from '../../watch/types';
import { TestSettings } from './settings';
import { TestPods } from './TestPods';
import { OVERDUE_MS } from './TestRunner';
import { TestTable } from './TestTable';

const PAUSE_MS = 60_000;

interface Options {
  fleet: Pick<FleetWatcher, 'clusters'>;
  testTable: TestTable;
  testSettings: TestSettings;
  pods: TestPods;
  clock: Clock;
  logger: LoggerService;
}

async function sweep(
  { testTable: table, testSettings, pods, clock }: Options,
  cluster: string,
  store: ClusterStore,
  signal: AbortSignal,
): Promise<void> {
  const tasks: Array<() => Promise<void>> = [];
  for (const claim of store.all('persistentvolumeclaims')) {
    const name = testedAppOf(claim);
    const ref = name && { cluster, namespace: claim.namespace ?? '', name };
    if (!ref || repairDisabledReason(testSettings.repair, ref)) continue;
    const pod = claim.owner!.name;
    const test = table.of(ref)?.find(it => it.id === testIdIn(pod));
    // An unknown test can be that of another Backstage.
    const ageMs = clock.now() - Date.parse(claim.creationTimestamp ?? '');
    if (test ? test.state !== 'running' : ageMs > OVERDUE_MS)
      tasks.push(() => pods.delete(ref, pod, signal));
  }
  for (const { claim, reclaimPolicy } of store.all('persistentvolumes')) {
    const id = reclaimPolicy === 'Retain' && testIdIn(claim?.name ?? '');
    if (id)
      tasks.push(async () => {
        const found = await table.findIn(cluster, claim!.namespace, id);
        if (found) await pods.freeVolumes(found.ref, found.test, signal);
      });
  }
  const results = await Promise.allSettled(tasks.map(task => task()));
  const failed = results.find(it => it.status === 'rejected');
  if (failed) throw failed.reason;
}

/** Deletes what was created after its test had ended, such as a volume that took long to provision. Runs until `signal` aborts. */
export async function sweepTests(
  options: Options,
  signal: AbortSignal,
): Promise<void> {
  const { fleet, clock, logger } = options;
  for (;;) {
    await sleep(clock, PAUSE_MS, signal);
    for (const [cluster, { watcher }] of fleet.clusters()) {
      if (!watcher || signal.aborted) continue;
      await sweep(options, cluster, watcher.store, signal).catch(error =>
        logger.warn(
          `What a restore test has left could not be deleted: ${toError(error).message}`,
          { cluster },
        ),
      );
    }
    if (signal.aborted) return;
  }
}
