import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import {
  ANNOTATION_RECREATION,
  isQuotaExceeded,
  SetManifest,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { patchOf, recreatedManifest } from '@stateful-apps/engine/operations';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { sleep } from '../../lib/clock';
import { UnconfirmedError } from '../../lib/errors';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import {
  ActionUndoneError,
  isOutcomeUnknown,
  ObstacleError,
} from '../actions/errors';
import {
  ObjectMeta,
  readObject,
  requireInputs,
  sendPatch,
} from '../actions/objects';
import { deleteIfExists, objectRef } from '../actions/pods';
import { LockLostError } from '../journal/RepairJournal';

type Action = Extract<RepairAction, { type: 'recreate-set' }>;
type FoundSet = SetManifest & { metadata: ObjectMeta };

const BEFORE = 'statefulset-before.json';
const AFTER = 'statefulset-after.json';

/** The garbage collector usually releases the pods within a second. */
const ORPHAN_MS = 10_000;
const POLL_MS = 500;

/**
 * Replaces the StatefulSet around its running pods. Each attempt continues from
 * what the API server has: the old StatefulSet, none, or the new one.
 */
export const recreateSet: ActionHandler<'recreate-set'> = async (
  action,
  context,
) => {
  const { run, recreations } = context;
  const { name } = run.ref;
  let found = await readSet(context);
  if (found?.metadata.uid === action.setUid) {
    if (!found.metadata.deletionTimestamp) await orphan(found, action, context);
    found = await awaitGone(action, context);
  }
  const before = await load(context, BEFORE);
  const after = await load(context, AFTER);
  const lost = await findLostPods(action, context);
  if (lost) await context.note(lost, { code: 'pods-lost' });
  // With the PVC template, the controller would not replace a pod above one that lacks its PVC.
  found ??= await create(context, lost ? before : after, before);

  const id = recreationOf(after);
  if (!id || recreationOf(found) !== id) {
    throw new Error(
      `Something else created StatefulSet ${name}, such as a GitOps sync. ${lost ?? 'The pods were not changed.'} Pause it, and start this operation again.`,
    );
  }
  await inDatabase(recreations.claim(run.ref, id, found.metadata.uid));
  await restoreFieldOwners(context, found, before);
  if (lost) throw new Error(`${lost} StatefulSet ${name} exists again.`);
  if (templatesOf(found) < templatesOf(after)) {
    throw new ActionUndoneError(
      `Kubernetes refused the changed StatefulSet, so ${name} was created as it was before. The pods were not changed.`,
    );
  }
  return `StatefulSet ${name} was recreated with the PVC template. Its pods kept running.`;
};

/** Deletes the StatefulSet, once everything that its return requires is stored and accepted. */
async function orphan(
  found: FoundSet,
  { setUid, generation, storage }: Action,
  context: ActionContext,
): Promise<void> {
  const { run, recreations, note } = context;
  const { name } = run.ref;
  try {
    if (found.metadata.generation !== generation) {
      throw new Error(`StatefulSet ${name} was changed after the approval.`);
    }
    const id = await inDatabase(
      recreations.announce(run.id, requireInputs(context)),
    );
    const after = recreatedManifest(found, id, storage);
    const before = recreatedManifest(found, id);
    const { managedFields } = found.metadata;
    const metadata = { ...before.metadata, managedFields };
    await save(context, BEFORE, { ...before, metadata });
    await save(context, AFTER, after);
    await note(
      `Saved ${BEFORE} and ${AFTER}. While ${name} is absent, “kubectl create -f” with either file brings it back.`,
    );
    const ref = { resource: 'statefulsets', name } as const;
    await deleteIfExists(context, ref, { uid: setUid });
  } catch (error) {
    if (mustRetry(error, context)) throw error;
    throw new ActionUndoneError(
      `${(error as Error).message} StatefulSet ${name} was not deleted.`,
    );
  }
}

/** The garbage collector releases the pods first. Resolves to a StatefulSet that took the name meanwhile. */
async function awaitGone(
  { setUid }: Action,
  context: ActionContext,
): Promise<FoundSet | undefined> {
  const { clock, signal } = context;
  const since = clock.elapsed();
  for (;;) {
    const found = await readSet(context);
    if (found?.metadata.uid !== setUid) return found;
    if (clock.elapsed() - since >= ORPHAN_MS)
      throw new ObstacleError(whyTerminating(found));
    await sleep(clock, POLL_MS, signal);
    signal.throwIfAborted();
  }
}

function whyTerminating({
  metadata: { name, finalizers = [] },
}: FoundSet): string {
  const stuck = `StatefulSet ${name} stays Terminating, and replaces no lost pod.`;
  return finalizers.includes('orphan')
    ? `${stuck} Do not remove its finalizer "orphan": that deletes all pods and their data. Kubernetes has not removed the pods' ownerReferences, usually because an admission rule forbids pods without an owner. Lift that rule for this namespace. The log of kube-controller-manager names the cause.`
    : `${stuck} Check the controller behind its finalizers: ${finalizers.join(', ')}.`;
}

/** Describes the servers' pods that did not outlive the StatefulSet. The garbage collector deletes any that it still owns. */
async function findLostPods(
  { setUid }: Action,
  context: ActionContext,
): Promise<string | undefined> {
  const pins = context.run.plan.steps.flatMap(({ action }) =>
    action?.type === 'delete-pods' ? action.pods : [],
  );
  const lost: string[] = [];
  for (const { pod, podUid } of pins) {
    const { metadata } = (await readObject(context, 'pods', pod)) ?? {};
    if (
      metadata?.uid !== podUid ||
      metadata.deletionTimestamp ||
      metadata.ownerReferences?.some(it => it.uid === setUid)
    )
      lost.push(pod);
  }
  return lost.length > 0
    ? `${lost.length} of ${pins.length} pods were deleted with their data while the StatefulSet was recreated: ${lost.join(', ')}.`
    : undefined;
}

/** Falls back to the old manifest, because no lost pod is replaced without a StatefulSet. */
async function create(
  context: ActionContext,
  after: SetManifest,
  before: SetManifest,
): Promise<FoundSet> {
  const { gateway, run, signal, note } = context;
  const ref = objectRef(context, 'statefulsets', run.ref.name);
  const attempt = async (manifest: SetManifest) => {
    try {
      return (await gateway.createObject(ref, manifest, {
        signal,
      })) as FoundSet;
    } catch (error) {
      // A quota counts the deleted StatefulSet for a moment longer.
      const { message } = error as Error;
      if (isQuotaExceeded(message)) throw new ObstacleError(message);
      if (!isConflict(error)) throw error;
      throw new UnconfirmedError('The StatefulSet exists already.');
    }
  };
  try {
    return await attempt(after);
  } catch (error) {
    if (mustRetry(error, context)) throw error;
    await note((error as Error).message);
    return attempt(before);
  }
}

/**
 * Creating an object makes its creator the manager of every field. The next
 * server-side apply of a template, Helm or a GitOps tool would then conflict.
 */
async function restoreFieldOwners(
  context: ActionContext,
  { metadata: { name, uid } }: FoundSet,
  before: FoundSet,
): Promise<void> {
  const { managedFields } = before.metadata;
  if (!managedFields?.length) return;
  try {
    const patch = patchOf('statefulsets', name, {
      metadata: { managedFields },
    });
    await sendPatch(context, patch, { uid });
  } catch (error) {
    if (mustRetry(error, context)) throw error;
    await context.note(
      `The field managers were not restored, so a server-side apply may report conflicts: ${(error as Error).message}`,
    );
  }
}

function readSet(context: ActionContext): Promise<FoundSet | undefined> {
  return readObject<SetManifest>(context, 'statefulsets', context.run.ref.name);
}

/** Manifests can hold secrets in `env`, so they are stored like data: encrypted. */
async function save(
  { backups, hold }: ActionContext,
  file: string,
  manifest: object,
): Promise<void> {
  const json = JSON.stringify(manifest, undefined, 2);
  await backups.save(
    hold,
    file,
    Readable.from([Buffer.from(json)]),
    async stored => {
      if ((await text(stored)) === json) return;
      throw new Error(`${file} could not be read back.`);
    },
  );
}

async function load(
  { backups, run }: ActionContext,
  file: string,
): Promise<FoundSet> {
  const json = await inDatabase(
    backups.read(run.id, file).then(bytes => bytes && text(bytes)),
  );
  if (json) return JSON.parse(json);
  throw new ActionUndoneError(
    `Something else deleted StatefulSet ${run.ref.name} before this step changed it.`,
  );
}

/** A database outage must not end the operation while the StatefulSet is absent. */
async function inDatabase<T>(query: Promise<T>): Promise<T> {
  try {
    return await query;
  } catch (error) {
    throw new UnconfirmedError(
      `Backstage's database failed: ${(error as Error).message}`,
    );
  }
}

function mustRetry(error: unknown, { signal }: ActionContext): boolean {
  return (
    signal.aborted || error instanceof LockLostError || isOutcomeUnknown(error)
  );
}

function isConflict(error: unknown): boolean {
  return error instanceof GatewayError && error.reason === 'conflict';
}

function recreationOf({ metadata }: SetManifest): string | undefined {
  return metadata.annotations?.[ANNOTATION_RECREATION];
}

function templatesOf({ spec }: SetManifest): number {
  return spec.volumeClaimTemplates?.length ?? 0;
}
