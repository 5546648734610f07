import assert from 'node:assert/strict';
import { join } from 'node:path';
import { playStories } from '../change/appsChanged';
import { ChangedApp } from '../change/ChangedApp';
import { allowChangingVolumes } from '../cluster/accounts';
import { disturb } from '../cluster/disturb';
import { Skip } from '../Report';
import { Run } from '../Run';
import { shell } from '../shell';
import { argoCdFor, argoStories } from './argoStories';
import { claimInGit } from './claimInGit';
import {
  consulChanged,
  consulFormed,
  consulMaintained,
  consulRebuilt,
} from './consul';
import { nginxChanged, nginxVolumesChanged } from './nginx';
import { SyncedApp } from './SyncedApp';
import { underOperator } from './underOperator';

function buildEngine(run: Run, program: string): Promise<boolean> {
  const folder = join(run.checkout, 'e2e-tests/real-cluster/gitops/flux-sync');
  return run.report.check("Flux's apply engine is built", async () => {
    const { code, stderr } = await shell(
      'go',
      ['build', '-C', folder, '-trimpath', '-buildvcs=false', '-o', program],
      { timeoutMs: 900_000 },
    ).catch(error => {
      throw error.code === 'ENOENT' ? new Skip('Go is not installed.') : error;
    });
    assert.equal(code, 0, stderr);
  });
}

/** Runs the operations beside Flux's apply engine, Argo CD and an imitated operator, and follows their advice. */
export async function syncedWithFlux(run: Run): Promise<void> {
  const program = join(run.checkout, '.cache', 'flux-sync');
  await allowChangingVolumes(run);
  // The first build takes minutes, and only the stories of Flux need it.
  let built: Promise<boolean> | undefined;
  const synced =
    (story: (app: SyncedApp) => Promise<void>) => async (app: ChangedApp) => {
      built ??= buildEngine(run, program);
      if (await built) await story(new SyncedApp(app, program));
    };
  const argoCd = argoCdFor(run.prefix);
  const stories = {
    'flux-consul': synced(consulChanged),
    'flux-maintained': synced(consulMaintained),
    'snapshots-flux': synced(nginxVolumesChanged),
    'flux-rebuilt': synced(consulRebuilt),
    'snapshots-git-pvc': synced(claimInGit),
    'flux-formed': synced(consulFormed),
    'flux-nginx': synced(nginxChanged),
    ...argoStories(argoCd),
    'expanded-operator': underOperator,
  };
  await disturb(
    () => playStories(run, 'gitops', stories),
    () => argoCd.stop(),
  );
}
