import { NotFoundError } from '@backstage/errors';
import {
  AppRef,
  DeleteAppRequest,
  DeleteAppResult,
  ObjectChange,
} from '@stateful-apps/backstage-plugin-common';
import {
  formatAppName,
  nameObject,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { ExistingApp, readOptions } from '@stateful-apps/engine/create';
import { judgeDeletion } from '@stateful-apps/engine/operations';
import { hasDataOnClaim } from '@stateful-apps/engine/status';
import { ClaimRecords } from '../records/ClaimRecords';
import { findObjects, FoundObject } from './findObjects';
import { LastSettings } from './LastSettings';
import { readExistingApp } from './readExistingApp';
import { explainFailure, WriteProblem } from './write/errors';
import { requireManaged, requireNotAborted } from './write/preconditions';

const RETRY_HINT =
  'The remaining objects are unchanged. Repeat the request to continue.';

/**
 * Deletes an app that this plugin created. The StatefulSet goes first, so that
 * it creates no new pods. Its pods then terminate with their hooks and grace
 * periods, and keep their mounts until they exit.
 *
 * @throws NotFoundError if the app has no objects.
 */
export async function deleteApp(options: {
  gateway: CreateGateway;
  claimRecords?: ClaimRecords;
  lastSettings?: LastSettings;
  request: DeleteAppRequest;
  /** The names of the app's VolumeSnapshots, which are never deleted with it. */
  snapshots?: string[];
  dryRun: boolean;
  now: number;
  signal?: AbortSignal;
}): Promise<DeleteAppResult> {
  const { gateway, request, dryRun, now, signal, snapshots = [] } = options;
  const { ref } = request;
  const found = await findObjects(gateway, ref, signal);
  if (found.length === 0) throw appNotFound(ref);

  const foundSet = found.find(it => it.resource === 'statefulsets');
  const set = projectObject('statefulsets', foundSet?.object);
  const state = found
    .filter(it => isKept(it, {}))
    .map(it => ({
      kind: it.ref.kind,
      metadata: it.object.metadata,
      isKept: isKept(it, request),
    }));
  const { refusal, followUp = [] } = set
    ? judgeDeletion({ set, now }, state)
    : {};
  const tasks = followUp.length > 0 && { followUp };
  if (refusal) {
    const failure = { object: foundSet!.ref, ...refusal };
    return { dryRun, outcome: 'failed', changes: [], failure, ...tasks };
  }
  const loss = describeLoss(found, request, snapshots.length > 0);
  if (!dryRun) await keepSettings(found, options);
  const changes: ObjectChange[] = [];
  for (const each of found) {
    const object = each.ref;
    try {
      requireNotAborted(object, signal);
      requireDeletable(each, request);
      if (each === foundSet && loss && needsDeleteData(each, found, request)) {
        throw new WriteProblem(
          object,
          loss,
          'To accept that loss, set deleteData.',
        );
      }
      const kept = isKept(each, request);
      if (!kept) await deleteObject(gateway, ref.cluster, each, dryRun);
      if (!kept && !dryRun && each.resource === 'persistentvolumeclaims')
        await options.claimRecords?.exempt(ref, each.object.metadata.uid);
      changes.push({ object, change: kept ? 'kept' : 'deleted', diff: [] });
    } catch (error) {
      const failure = explainFailure(error, object, RETRY_HINT);
      return { dryRun, outcome: 'failed', changes, failure, ...tasks };
    }
  }
  for (const name of snapshots) {
    const object = {
      apiVersion: 'snapshot.storage.k8s.io/v1',
      kind: 'VolumeSnapshot',
      namespace: ref.namespace,
      name,
    };
    changes.push({ object, change: 'kept', diff: [] });
  }
  return { dryRun, outcome: 'done', changes, ...(loss && { loss }), ...tasks };
}

/** Stores the app's settings for a recreation over its PVCs. */
async function keepSettings(
  found: FoundObject[],
  { gateway, lastSettings, request, signal }: Parameters<typeof deleteApp>[0],
): Promise<void> {
  const { ref, deleteClaims } = request;
  const claimUids = found
    .filter(it => it.resource === 'persistentvolumeclaims')
    .map(it => it.object.metadata.uid);
  if (!lastSettings) return;
  if (deleteClaims || claimUids.length === 0) {
    await lastSettings.forget(ref);
    return;
  }
  const set = found.find(it => it.resource === 'statefulsets');
  if (!set || !mountsClaims(set)) return;
  const app = await readExistingApp(gateway, ref, signal);
  const options = app && readOptions(app);
  const setUid = set.object.metadata.uid;
  if (options) await lastSettings.save(ref, { setUid, claimUids, options });
}

/** Whether the pod template keeps the app's data on a PVC. */
function mountsClaims({ object }: FoundObject): boolean {
  const set = projectObject('statefulsets', object);
  return set !== undefined && hasDataOnClaim(set);
}

function servesGeneratedPages(set: FoundObject, found: FoundObject[]): boolean {
  const pages = found.find(
    ({ resource, ref }) =>
      resource === 'configmaps' && ref.name === `${set.ref.name}-html`,
  )?.object.data;
  const options = readOptions({
    set: set.object as unknown,
    pages,
  } as ExistingApp);
  return options?.kind === 'nginx' && options.html.source === 'generated';
}

/** Whether deleting the StatefulSet destroys data that no input of the request names. */
function needsDeleteData(
  set: FoundObject,
  found: FoundObject[],
  { deleteClaims, deleteData }: DeleteAppRequest,
): boolean {
  if (deleteData) return false;
  if (!mountsClaims(set) && !servesGeneratedPages(set, found)) return true;
  return (
    !deleteClaims &&
    found.some(
      ({ resource, object }) =>
        resource === 'persistentvolumeclaims' &&
        object.metadata.deletionTimestamp,
    )
  );
}

function describeLoss(
  found: FoundObject[],
  { ref, deleteClaims, deleteSecrets }: DeleteAppRequest,
  hasSnapshots: boolean,
): string | undefined {
  const all = (resource: FoundObject['resource']) =>
    found.filter(it => it.resource === resource);
  const claims = all('persistentvolumeclaims');
  const doomed = claims.filter(
    it => deleteClaims || it.object.metadata.deletionTimestamp,
  );
  const names = doomed.map(it => it.ref.name).join(', ');
  if (claims.length === 0) {
    return all('statefulsets').length > 0
      ? `Deleting ${ref.name} destroys all its data, because it has no PVCs.`
      : undefined;
  }
  // PVCs of an earlier app of this name keep none of this app's data.
  const mountsNone = all('statefulsets').some(it => !mountsClaims(it));
  if (mountsNone)
    return `Deleting ${ref.name} destroys all its data, because it mounts no PVC.${names && ` The data on the PVCs ${names} is destroyed too.`}${hasSnapshots ? ' Its VolumeSnapshots are kept.' : ''}`;
  if (deleteClaims && hasSnapshots)
    return `Deleting ${ref.name} destroys the data on the PVCs ${names}. Its VolumeSnapshots are kept, but some storage drivers lose them with their volume.`;
  if (deleteClaims)
    return `Deleting ${ref.name} destroys all its data, on the PVCs ${names}.`;
  if (names)
    return `Deleting ${ref.name} destroys the data on ${names}: a Terminating PVC exists only as long as its pod.`;
  return deleteSecrets && all('secrets').length > 0
    ? `Deleting the Secrets of ${ref.name} destroys the keys and tokens that belong to the data on its PVCs.`
    : undefined;
}

async function deleteObject(
  gateway: CreateGateway,
  cluster: string,
  { ref, resource, object }: FoundObject,
  dryRun: boolean,
): Promise<void> {
  const { namespace, name } = ref;
  try {
    await gateway.deleteObject(
      { cluster, resource, namespace, name },
      { uid: object.metadata.uid, dryRun },
    );
  } catch (error) {
    // The object is already deleted.
    if (error instanceof GatewayError && error.reason === 'not-found') return;
    throw error;
  }
}

function isKept(
  { resource }: FoundObject,
  request: Partial<DeleteAppRequest>,
): boolean {
  switch (resource) {
    case 'persistentvolumeclaims':
      return !request.deleteClaims;
    case 'secrets':
      return !request.deleteSecrets;
    default:
      return false;
  }
}

function requireDeletable(
  { ref, resource, object }: FoundObject,
  { ref: app, deleteClaims }: DeleteAppRequest,
): void {
  requireManaged(ref, object, app.name);
  if (resource !== 'statefulsets' || deleteClaims) return;
  const { persistentVolumeClaimRetentionPolicy: policy } = object.spec as {
    persistentVolumeClaimRetentionPolicy?: { whenDeleted?: string };
  };
  if (policy?.whenDeleted !== 'Delete') return;
  throw new WriteProblem(
    ref,
    `Deleting ${nameObject(ref)} would also delete its PVCs and their data, because its retention policy was changed.`,
    'Set its persistentVolumeClaimRetentionPolicy.whenDeleted to Retain, or set deleteClaims to delete the PVCs too.',
  );
}

function appNotFound(ref: AppRef): NotFoundError {
  return new NotFoundError(
    `${formatAppName(ref)} was not found: no StatefulSet has this name, and no object that this plugin created for it remains.`,
  );
}
