import {
  parseQuantity,
  stepOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { expansionPatch } from '@stateful-apps/engine/operations';
import { sleep } from '../../lib/clock';
import { UnconfirmedError } from '../../lib/errors';
import { ActionHandler } from '../actions/ActionContext';
import {
  isObstacle,
  isOutcomeUnknown,
  UnfinishedError,
} from '../actions/errors';
import { requireInputs, sendPatch } from '../actions/objects';

/** Covers a new pod's scheduling, and the kubelet's search for larger volumes about every 90 s. */
const GROW_MS = 5 * 60_000;
const POLL_MS = 2_000;

/** Expands new PVCs as soon as they are bound. A failure must not stop a recovery, so it is left to an operator. */
export const growClaims: ActionHandler<'grow-claims'> = async (
  { claims },
  context,
) => {
  const { signal, clock, run } = context;
  const { claims: watched } = requireInputs(context);
  const deleted = run.plan.steps.flatMap(({ action }) =>
    action?.type === 'delete-claim' ? action.claimUid : [],
  );
  const pending: string[] = [];
  for (const { claim, size } of claims) {
    const bytes = parseQuantity(size)!;
    const found = watched.find(
      it =>
        it.name === claim &&
        it.phase === 'Bound' &&
        !it.deletionTimestamp &&
        !deleted.includes(it.uid),
    );
    if ((found?.actualBytes ?? 0) >= bytes) continue;
    pending.push(claim);
    if (!found || (found.requestedBytes ?? 0) >= bytes) continue;
    try {
      await sendPatch(context, expansionPatch(claim, size), { uid: found.uid });
    } catch (error) {
      if (
        !(error instanceof GatewayError) ||
        (isOutcomeUnknown(error) && !isObstacle(error))
      )
        throw error;
      throw new UnfinishedError(
        `PVC ${claim} was not expanded: ${error.message}`,
      );
    }
  }
  if (pending.length === 0) return 'The new PVCs are expanded.';
  const names = pending.join(', ');
  const { startedAt = '' } = stepOf(run, 'grow-claims') ?? {};
  // Each attempt is an audit event, so they are spaced out.
  await sleep(clock, POLL_MS, signal);
  throw run.isCancelled || clock.now() - Date.parse(startedAt) > GROW_MS
    ? new UnfinishedError(`PVC ${names} has not grown yet.`)
    : new UnconfirmedError(`Waiting for PVC ${names} to grow.`);
};
