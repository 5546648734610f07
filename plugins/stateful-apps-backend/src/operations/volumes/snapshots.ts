import {
  projectObject,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { flushWrites } from '../../pods/flushWrites';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { appObjectRef, readObject } from '../actions/objects';
import { keepTrying } from './keepTrying';

/** Most drivers are ready within this time. A cloud driver can upload for hours. */
const READY_MS = 10_000;

async function readSnapshot(
  context: ActionContext,
  name: string,
): Promise<VolumeSnapshotFacts | undefined> {
  return projectObject(
    'volumesnapshots',
    await readObject(context, 'volumesnapshots', name),
  );
}

/** Creates the snapshots close together, and waits until their content is fixed. */
export const takeSnapshots: ActionHandler<'take-snapshots'> = async (
  { manifests, sync },
  context,
) => {
  const { gateway, signal, run, note } = context;
  const missing = [];
  for (const manifest of manifests) {
    const { name } = manifest.metadata;
    const found = await readSnapshot(context, name);
    if (!found) missing.push(manifest);
    else if (!context.isRepeated || found.appUid !== run.setUid)
      throw new Error(`Another VolumeSnapshot has the name ${name}.`);
  }
  const pins = missing.length > 0 ? sync : [];
  for (const pod of await flushWrites(pins, { ...context, ref: run.ref })) {
    await note(
      `sync could not run in ${pod}, so its snapshot may lack writes that the app has not flushed.`,
    );
  }
  for (const manifest of missing) {
    await gateway.createObject(
      appObjectRef(context, 'volumesnapshots', manifest.metadata.name),
      manifest,
      { signal },
    );
  }
  const names = manifests.map(({ metadata }) => metadata.name);
  const since = context.clock.elapsed();
  const uploading: string[] = [];
  for (const name of names) {
    await keepTrying(context, async () => {
      const { isReady, isCut, error } =
        (await readSnapshot(context, name)) ?? {};
      if (isReady) return;
      if (isCut && !error && context.clock.elapsed() - since >= READY_MS)
        uploading.push(name);
      else
        throw new Error(
          `VolumeSnapshot ${name} is not ready yet.${error ? ` The driver reports: "${error}".` : ''}`,
        );
    });
  }
  return uploading.length > 0
    ? `The snapshots are taken, so writes can resume. The storage is still copying ${uploading.join(', ')}, which you can restore once the Protection sub-tab shows it as ready.`
    : `Ready to use: ${names.join(', ')}.`;
};

export const deleteSnapshots: ActionHandler<'delete-snapshots'> = async (
  { snapshots },
  context,
) => {
  const { gateway, signal } = context;
  for (const { name, uid } of snapshots) {
    const found = await readSnapshot(context, name);
    if (found?.uid !== uid || found.deletionTimestamp) continue;
    await gateway.deleteObject(appObjectRef(context, 'volumesnapshots', name), {
      uid,
      signal,
    });
  }
  for (const { name, uid } of snapshots) {
    await keepTrying(context, async () => {
      if ((await readSnapshot(context, name))?.uid === uid)
        throw new Error(`VolumeSnapshot ${name} is still being deleted.`);
    });
  }
  return `Deleted: ${snapshots.map(({ name }) => name).join(', ')}.`;
};
