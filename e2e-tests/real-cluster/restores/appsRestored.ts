import assert from 'node:assert/strict';
import { missingStorage } from '../cluster/prerequisites';
import { chart, restoreByCommands, saved } from '../disasters/charts';
import { playAsOwner } from '../disasters/disastersSurvived';
import { OwnedApp } from '../disasters/OwnedApp';
import { withSnapshotClass } from '../protection/snapshotClass';
import { Skip } from '../Report';
import { Run } from '../Run';
import { namespaceRestored } from './deletedNamespace';
import { clusterLost } from './lostCluster';
import { scaledDown, scaledUp } from './scaledPatroni';
import { restoredWithoutBackstage } from './withoutBackstage';

/** Retained contents outlive the run's namespaces. */
async function deleteContents({ kubectl, prefix }: Run): Promise<void> {
  const names = (await kubectl.get(['volumesnapshotcontents']))
    .filter(it => it.spec.volumeSnapshotRef.namespace.startsWith(`${prefix}-`))
    .map(it => `volumesnapshotcontent/${it.metadata.name}`);
  if (names.length === 0) return;
  await kubectl.run([
    'patch',
    ...names,
    '--type=merge',
    '-p={"spec":{"deletionPolicy":"Delete"}}',
  ]);
  await kubectl.run(['delete', ...names, '--wait=false']);
}

/** The plan's commands restore the one saved replica, and set the PVCs of an added and a scaled-away one aside. */
async function setAsideByCommands(app: OwnedApp): Promise<void> {
  await saved(app, chart({ replicas: 1 }));
  await app.step('the printed commands set the other PVCs aside', async () => {
    await app.kubectl(
      'annotate',
      'statefulset/db',
      'stateful-apps.io/replication=primary',
    );
    await app.operate({ repair: 'scale', replicas: 3 });
    await app.kubectl('exec', 'db-1', '--', 'touch', '/data/file');
    await app.operate({ repair: 'scale', replicas: 2 });
    await restoreByCommands(app);
    await app.kubectl('exec', 'db-0', '--', 'grep', 'saved', '/data/file');
    await app.kubectl('exec', 'db-1', '--', 'test', '!', '-e', '/data/file');
    const { leftoverClaims, loss } = await app.view();
    assert.deepEqual(
      leftoverClaims.map(it => it.isOfAllReplicas),
      [true, true, true],
    );
    assert.equal(loss, undefined);
  });
}

/** Restores apps that have changed or are gone since their snapshots, as a plain owner. */
export async function appsRestored(run: Run): Promise<void> {
  const lack = missingStorage(run.storage, 'snapshots');
  if (lack) {
    await run.report.check('restores', () => Promise.reject(new Skip(lack)));
    return;
  }
  const play = () =>
    playAsOwner(
      run,
      [
        {
          smaller: scaledDown,
          larger: scaledUp,
          gone: namespaceRestored,
          commands: setAsideByCommands,
          manual: restoredWithoutBackstage,
        },
        // It changes the class and the cluster's name, so it runs alone and last.
        { lost: clusterLost },
      ],
      [{ statefulApps: { snapshots: { enabled: true } } }],
    );
  await withSnapshotClass(run, 'cluster', play, 'Retain').finally(() =>
    deleteContents(run),
  );
}
