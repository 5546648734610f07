import { missingStorage } from '../cluster/prerequisites';
import { playAsOwner } from '../disasters/disastersSurvived';
import { withSnapshotClass } from '../protection/snapshotClass';
import { Skip } from '../Report';
import { Run } from '../Run';
import { tableCutShort } from './cutTable';
import { ENGINE_STORIES } from './engines';
import {
  drainedDuringTest,
  killedDuringTest,
  restoredDuringTest,
  retainedVolumeFreed,
} from './harmless';
import { gigabyteTimed } from './speed';

const CONFIG = {
  statefulApps: {
    snapshots: { enabled: true },
    restoreTests: { unattended: true },
  },
};

/** Lets the backend test scheduled apps unattended, and reads the results as a plain owner. */
export async function restoresTested(run: Run): Promise<void> {
  const lack = missingStorage(run.storage, 'snapshots');
  if (lack) {
    await run.report.check('restore-tests', () =>
      Promise.reject(new Skip(lack)),
    );
    return;
  }
  await withSnapshotClass(run, 'cluster', () =>
    playAsOwner(
      run,
      [
        // First, because another story's pod could refuse the drain.
        { drained: drainedDuringTest },
        {
          ...ENGINE_STORIES,
          cut: tableCutShort,
          restored: restoredDuringTest,
          retained: retainedVolumeFreed,
        },
        { killed: killedDuringTest },
        { speed: gigabyteTimed },
      ],
      [CONFIG],
      story => `${run.prefix}-tested-${story}`,
    ),
  );
}
