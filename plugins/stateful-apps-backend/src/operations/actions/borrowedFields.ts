import { LABEL_HELD } from '@stateful-apps/backstage-plugin-common';
import {
  ANNOTATION_FIELD_MANAGERS,
  ANNOTATION_UPDATE_STRATEGY,
  isForwardOnly,
  ManagedMeta,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  awaitsHandBack,
  BorrowedField,
  patchOf,
  PatchRequest,
  pauseRolloutsPatch,
  recordManagers,
  returnField,
  selectorPatch,
  strategyPatch,
} from '@stateful-apps/engine/operations';
import { ActionContext, ActionHandler } from './ActionContext';
import { requireInputs, sendPatch } from './objects';
import { objectRef } from './pods';
import { PINNED_RETRY_MS, retryFor } from './retryFor';

interface Managed {
  metadata: ManagedMeta;
  spec: {
    selector?: Record<string, unknown>;
    updateStrategy?: { type?: string };
  };
}

/** The repair role may patch Services but not get them. An empty patch returns the object. */
function readService(context: ActionContext, name: string): Promise<Managed> {
  return sendPatch(context, patchOf('services', name, {}));
}

/**
 * Returns a field to its earlier managers, so that the next server-side apply can
 * change or remove it. The patch that restores its value cannot do that: it makes
 * this plugin the field's manager.
 */
async function handBack(
  context: ActionContext,
  { resource, name }: Pick<PatchRequest, 'resource' | 'name'>,
  { metadata }: Managed,
  field: BorrowedField,
  isRestored: boolean,
): Promise<void> {
  const managedFields = returnField(metadata, field, isRestored);
  const keys = [ANNOTATION_FIELD_MANAGERS, ANNOTATION_UPDATE_STRATEGY].filter(
    it => metadata.annotations?.[it],
  );
  if (!managedFields && keys.length === 0) return;
  const { uid, resourceVersion } = metadata;
  const annotations = Object.fromEntries(keys.map(key => [key, null]));
  const patch = patchOf(resource, name, {
    metadata: { annotations, ...(managedFields && { managedFields }) },
  });
  await sendPatch(context, patch, { uid, resourceVersion });
}

/** Pauses Kubernetes' rollouts, or resumes them once all pods have the newest revision. */
export const setStrategy: ActionHandler<'set-strategy'> = (
  { strategy, saved },
  context,
) =>
  retryFor(context, PINNED_RETRY_MS, async () => {
    const { gateway, signal } = context;
    const {
      statefulSet: { name, uid },
      pods,
    } = requireInputs(context);
    const ref = objectRef(context, 'statefulsets', name);
    let found = (await gateway.getObject(ref, { signal })) as Managed;
    const set = projectObject('statefulsets', found);
    if (set?.uid !== uid)
      throw new Error(`StatefulSet ${name} was deleted or recreated.`);

    const isChosen = set.fieldManagers?.strategy === 'source';
    const isPaused = set.updateStrategy === 'OnDelete' && !isChosen;
    // After an interrupted attempt, the restored strategy is this plugin's, and its managers are recorded.
    const isRestored = awaitsHandBack(set);
    const annotations = recordManagers(
      found.metadata,
      'updateStrategy',
      isPaused || isRestored,
    );
    const pin = { uid, resourceVersion: found.metadata.resourceVersion };
    if (saved) {
      const pause = pauseRolloutsPatch(name, saved, annotations);
      if (!isChosen) await sendPatch(context, pause, pin);
      return `StatefulSet ${name} has the update strategy OnDelete.`;
    }

    const resume = strategyPatch(name, strategy, annotations);
    const isOurs = isPaused || set.fieldManagers?.strategy === 'plugin';
    if (isOurs && !isRestored) {
      const { observedGeneration = 0, updateRevision } = set.status;
      if (
        observedGeneration < set.generation ||
        pods.some(it => it.revision !== updateRevision)
      )
        throw new Error(
          `Not all pods of ${name} have its newest pod template, so rollouts stay paused.`,
        );
      found = await sendPatch<Managed>(context, resume, pin);
    }
    await handBack(context, resume, found, 'updateStrategy', !isChosen);
    return `StatefulSet ${name} has the update strategy ${found.spec.updateStrategy?.type}${isChosen ? ', as its source has set' : ' again'}.`;
  });

/** Blocks clients by adding a label that no pod has to the Services' selectors. */
export const blockClients: ActionHandler<'hold-clients'> = async (
  { services },
  context,
) => {
  for (const name of services) {
    const { metadata, spec } = await readService(context, name);
    const annotations = recordManagers(
      metadata,
      'selector',
      Boolean(spec.selector?.[LABEL_HELD]),
    );
    await sendPatch(context, selectorPatch(name, true, annotations));
  }
  return `Blocked client traffic through Service ${services.join(' and ')}.`;
};

/** Asks the API server first, because the watch can lag behind the run's own patch. */
export async function blockAgain(
  services: string[],
  context: ActionContext,
): Promise<void> {
  for (const name of services) {
    const { spec } = await readService(context, name);
    if (spec.selector?.[LABEL_HELD]) continue;
    await context.note(
      `Something else unblocked Service ${name} before the data was back, so clients were let in. Any writes of theirs before the restore are lost.`,
      { isLoss: true },
    );
    await blockClients({ type: 'hold-clients', services: [name] }, context);
  }
}

export const unblockClients: ActionHandler<'release-clients'> = async (
  { services },
  context,
) => {
  for (const name of services) {
    const patch = selectorPatch(name, false);
    const service = await sendPatch<Managed>(context, patch).catch(error => {
      // A deleted Service leaves nothing to roll back, and must not keep the others blocked.
      const isGone =
        error instanceof GatewayError && error.reason === 'not-found';
      if (!isGone || isForwardOnly(context.run)) throw error;
      return undefined;
    });
    if (!service) {
      await context.note(`Service ${name} no longer exists.`);
      continue;
    }
    // The data is back and the clients are served, so this must not fail the repair.
    await handBack(context, patch, service, 'selector', true).catch(error =>
      context.note(
        `The selector of Service ${name} was not returned to its field managers, so a server-side apply that changes it may report a conflict: ${error.message}`,
      ),
    );
  }
  return `Unblocked client traffic through Service ${services.join(' and ')}.`;
};
