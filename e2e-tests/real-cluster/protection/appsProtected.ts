import { missingStorage } from '../cluster/prerequisites';
import { playAsOwner } from '../disasters/disastersSurvived';
import { Skip } from '../Report';
import { Run } from '../Run';
import { keysRead, newestRestored } from './etcd';
import { lossFollowed, nodeNotSurvived, nodeSurvived } from './losses';
import { tableBroughtBack } from './postgres';
import { keyBroughtBack } from './redis';
import { withSnapshotClass } from './snapshotClass';

/** Protects apps with snapshots, loses their data and gets it back, as a plain owner. */
export async function appsProtected(run: Run): Promise<void> {
  const lack = missingStorage(run.storage, 'snapshots');
  if (lack) {
    await run.report.check('protection', () => Promise.reject(new Skip(lack)));
    return;
  }
  await withSnapshotClass(run, 'cluster', () =>
    playAsOwner(
      run,
      [
        { postgres: tableBroughtBack, etcd: keysRead, loss: lossFollowed },
        { redis: keyBroughtBack, lagging: newestRestored },
        { node: nodeSurvived },
        { local: nodeNotSurvived },
      ],
      [{ statefulApps: { snapshots: { enabled: true } } }],
      story => `${run.prefix}-protected-${story}`,
    ),
  );
}
