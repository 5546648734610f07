import { missingStorage } from '../cluster/prerequisites';
import { playAsOwner } from '../disasters/disastersSurvived';
import { Skip } from '../Report';
import { Run } from '../Run';
import { keysRead } from './etcd';
import { tableBroughtBack } from './postgres';

/** Protects apps with snapshots, and gets data back from a copy by the manual's recipes, as a plain owner. */
export async function appsProtected(run: Run): Promise<void> {
  const lack = missingStorage(run.storage, 'snapshots');
  if (lack) {
    await run.report.check('protection', () => Promise.reject(new Skip(lack)));
    return;
  }
  await playAsOwner(
    run,
    [{ postgres: tableBroughtBack, etcd: keysRead }],
    [{ statefulApps: { snapshots: { enabled: true } } }],
    story => `${run.prefix}-protected-${story}`,
  );
}
