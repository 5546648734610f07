import { missingStorage } from '../cluster/prerequisites';
import { playAsOwner } from '../disasters/disastersSurvived';
import { withSnapshotClass } from '../protection/snapshotClass';
import { Skip } from '../Report';
import { Run } from '../Run';
import { namespaceRestored } from './deletedNamespace';
import { scaledDown, scaledUp } from './scaledPatroni';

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
      [{ smaller: scaledDown, larger: scaledUp, gone: namespaceRestored }],
      [{ statefulApps: { snapshots: { enabled: true } } }],
    );
  await withSnapshotClass(run, 'cluster', play, 'Retain').finally(() =>
    deleteContents(run),
  );
}
