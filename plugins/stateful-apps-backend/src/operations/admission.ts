import { ConflictError, InputError } from '@backstage/errors';
import {
  AppRef,
  RepairAction,
  RepairApproval,
  RepairPlan,
  RepairRun,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  appPagePath,
  formatAppName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { whyNoConsent } from '@stateful-apps/engine/operations';
import { createHash } from 'node:crypto';

/**
 * Another repair of the app is running. The response links to it, because a
 * user who may start repairs may also see them.
 */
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
      `${formatAppName(ref)} is already being repaired: ${approvedBy} approved repair ${id} at ${approvedAt}. Follow that repair, or cancel it first.`,
    );
    const page = `${appPagePath(ref)}?repair=${id}`;
    this.repair = { id, approvedBy, approvedAt, page };
  }
}

/**
 * @throws InputError unless the approval names the app and accepts the plan's
 * data loss and risks.
 */
export function requireConsent(
  { name }: AppRef,
  plan: Pick<RepairPlan, 'loss' | 'risks'>,
  approval: RepairApproval,
): void {
  const why = whyNoConsent(name, plan, approval);
  if (why) throw new InputError(why);
}

/** Allowed clock skew to the replica that made the plan. */
const CLOCK_SKEW_MS = 5 * 60_000;

/**
 * @param plan - the current plan, which shows how long a plan is valid.
 * @throws ConflictError if the approved plan has expired, or claims a later
 * expiry than any plan can have.
 */
export function requireFresh(
  ref: AppRef,
  plan: Pick<RepairPlan, 'madeAt' | 'expiresAt'>,
  approval: Pick<RepairApproval, 'expiresAt'>,
  now: number,
): void {
  const name = formatAppName(ref);
  const leftMs = Date.parse(approval.expiresAt) - now;
  if (leftMs <= 0) {
    throw new ConflictError(
      `The plan for ${name} has expired. Review it again. Nothing was changed.`,
    );
  }
  const validMs = Date.parse(plan.expiresAt) - Date.parse(plan.madeAt);
  if (leftMs > validMs + CLOCK_SKEW_MS) {
    throw new ConflictError(
      `No plan for ${name} is valid until ${approval.expiresAt}. Request the plan again and send its expiresAt. Nothing was changed.`,
    );
  }
}

/**
 * Hashes what an approval covers: the actions, their targets and the accepted
 * loss and risks. The ID does not depend on this plugin's wording, or on which backend replica planned.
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
    ...(plan.finishes ? [plan.finishes.id] : []),
    ...(plan.risks ?? []).flatMap(({ code, rejections = [] }) => [
      code,
      ...rejections,
    ]),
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
 * Returns the repair that this approval already started. A client repeats an
 * approval if it missed the response.
 *
 * @param before - the repair with the ID that was sent.
 * @throws ConflictError if another approval started that repair.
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
