import { ConflictError, InputError } from '@backstage/errors';
import {
  appPagePath,
  AppRef,
  RepairAction,
  RepairApproval,
  RepairPlan,
  RepairRun,
  stringifyAppRef,
  whyNoConsent,
} from '@stateful-apps/backstage-plugin-common';
import { createHash } from 'node:crypto';

/** Another repair of the app runs. The answer has what leads to it; who may begin a repair may see those that there are. */
export class BeingRepairedError extends ConflictError {
  readonly repair: {
    id: string;
    approvedBy: string;
    approvedAt: string;
    /** From the root of Backstage's app. */
    page: string;
  };

  constructor({ id, ref, approvedBy, approvedAt }: RepairRun) {
    super(
      `${stringifyAppRef(
        ref,
      )} is already being repaired: ${approvedBy} approved repair ${id} at ${approvedAt}. Follow that repair, or cancel it first.`,
    );
    const page = `${appPagePath(ref)}?repair=${id}`;
    this.repair = { id, approvedBy, approvedAt, page };
  }
}

/** @throws InputError unless somebody knows which app it is, and what it costs. */
export function requireConsent(
  { name }: AppRef,
  plan: Pick<RepairPlan, 'loss'>,
  approval: RepairApproval,
): void {
  const why = whyNoConsent(name, plan, approval);
  if (why) throw new InputError(why);
}

/** The replica that made the plan has a clock of its own. */
const APART_MS = 5 * 60_000;

/**
 * @param plan - as it is made now: it tells for how long one is valid.
 * @throws ConflictError where the plan that was approved has expired, or is said
 * to expire later than any does.
 */
export function requireFresh(
  ref: AppRef,
  plan: Pick<RepairPlan, 'madeAt' | 'expiresAt'>,
  approval: Pick<RepairApproval, 'expiresAt'>,
  now: number,
): void {
  const name = stringifyAppRef(ref);
  const leftMs = Date.parse(approval.expiresAt) - now;
  if (leftMs <= 0) {
    throw new ConflictError(
      `The plan for ${name} has expired. Review it again. Nothing was changed.`,
    );
  }
  const validMs = Date.parse(plan.expiresAt) - Date.parse(plan.madeAt);
  if (leftMs > validMs + APART_MS) {
    throw new ConflictError(
      `No plan for ${name} is valid until ${approval.expiresAt}. Request the plan again and send its expiresAt. Nothing was changed.`,
    );
  }
}

/**
 * Hashes what an approval covers: the actions, their targets and the accepted
 * loss. The ID does not depend on wording, or on which backend replica planned.
 */
export function planIdOf(plan: RepairPlan): string {
  const { refusedBy, strategy, survivors, steps } = plan;
  const actions = steps.map(({ action, commands }) =>
    action ? normalize(action) : commands,
  );
  const approved = [
    refusedBy,
    strategy,
    survivors,
    acceptedLoss(plan),
    actions,
  ];
  return createHash('sha256').update(JSON.stringify(approved)).digest('hex');
}

function acceptedLoss({ strategy, loss }: RepairPlan): unknown {
  // After quorum loss the count is a lower bound that differs between replicas.
  if (strategy) return [loss?.isSurvivorStale, loss?.openServices?.toSorted()];
  return loss && { ...loss, sentence: undefined };
}

/**
 * Evens out what varies between two plans for the same work. Every other field
 * counts as it is, including the order of lists.
 */
function normalize(action: RepairAction): unknown {
  switch (action.type) {
    case 'change-set':
      return {
        ...action,
        change: { ...action.change, restartedAt: undefined },
      };
    case 'hold-clients':
    case 'release-clients':
      return { ...action, services: action.services.toSorted() };
    case 'mend-catalog':
      return { ...action, nodeIds: action.nodeIds.toSorted() };
    case 'reconnect-clients':
      // Agents come and go while the plan is read, and joining them loses nothing.
      return { ...action, agents: undefined };
    default:
      return action;
  }
}

/**
 * The repair that an approval has begun before: whoever sends it again has not
 * got the answer.
 *
 * @param before - the repair with the id that was sent.
 * @throws ConflictError where that is the repair of another approval.
 */
export function requireSameApproval(
  before: RepairRun,
  approved: { ref: AppRef; planId: string; approvedBy: string },
): RepairRun {
  const { ref, planId, approvedBy } = approved;
  if (
    stringifyAppRef(before.ref) === stringifyAppRef(ref) &&
    before.approvedBy === approvedBy &&
    planIdOf(before.plan) === planId
  ) {
    return before;
  }
  throw new ConflictError(
    `Another approval already has the ID ${before.id}. Send a new ID. Nothing was changed.`,
  );
}
