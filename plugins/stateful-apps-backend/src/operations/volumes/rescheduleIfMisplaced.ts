import {
  canMount,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { sleep } from '../../lib/clock';
import { ActionContext } from '../actions/ActionContext';
import { readObject } from '../actions/objects';
import { deleteIfExists } from '../actions/pods';
import { readVolume } from './binding';

/** The scheduler chose the node before the PVC was bound, so its binding of the pod is already on the way. */
const BINDING_MS = 3_000;

/**
 * Deletes each pod that can never start, because its node cannot mount its volume.
 * The scheduler skips that check if a PVC binds to a reserved volume just as the
 * node is chosen. Call this once the PVCs are bound: the next pod then gets the right node.
 *
 * @returns whether a pod was deleted.
 */
export async function rescheduleIfMisplaced(
  context: ActionContext,
  mounts: ReadonlyArray<{ pod: string; volume: string }>,
): Promise<boolean> {
  let hasWaited = false;
  let hasDeleted = false;
  for (const { pod: name, volume } of mounts) {
    const facts = projectObject(
      'persistentvolumes',
      await readVolume(context, volume),
    );
    const nodes = context.inputs()?.nodes ?? [];
    const excluded = nodes.filter(it => facts && !canMount(facts, it));
    if (excluded.length === 0 || excluded.length === nodes.length) continue;
    if (!hasWaited) await sleep(context.clock, BINDING_MS, context.signal);
    hasWaited = true;
    const pod = projectObject('pods', await readObject(context, 'pods', name));
    if (pod?.phase !== 'Pending' || pod.deletionTimestamp) continue;
    if (!excluded.some(it => it.name === pod.nodeName)) continue;
    await context.note(
      `Deleting pod ${name}, which cannot start: PersistentVolume ${volume} cannot be mounted on ${pod.nodeName}.`,
    );
    await deleteIfExists(context, { resource: 'pods', name }, { uid: pod.uid });
    hasDeleted = true;
  }
  return hasDeleted;
}
