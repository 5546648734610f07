import {
  AppRef,
  AppView,
  RepairPlan,
  RepairRequest,
  RepairRun,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  formatAppName,
  lossAtStake,
  nameRepair,
  unacceptedRisks,
} from '@stateful-apps/backstage-plugin-common/internal';
import { randomUUID } from 'node:crypto';
import { callApps, statusOf } from '../errors';
import { logPlan } from './awaitPlan';
import { TaskContext } from './context';
import { followRun, readRun, requireDone } from './followRun';
import { repairPath } from './links';
import { sendApproval } from './sendApproval';
import { runOnce } from '../runOnce';

interface LosslessContext extends TaskContext {
  /** The codes of the risks that the template accepts. */
  acceptsRisks?: string[];
  /** Accepts a loss that consists only of a web server's pages. */
  overwritePages?: boolean;
}

/**
 * Runs a repair that loses no data on behalf of the task's user, and follows it
 * until it ends. A dry run only logs the plan.
 *
 * @returns no run for a dry run, and if there is nothing to change. `isOld`
 * is set if the run had ended before this attempt began.
 * @throws Error if the repair is refused, does not complete, or has a loss or
 * a risk that the inputs do not accept.
 */
export async function runLossless(
  { ref }: Pick<AppView, 'ref'>,
  request: RepairRequest,
  reason: string,
  context: LosslessContext,
): Promise<{ changed: boolean; run?: RepairRun; isOld?: boolean }> {
  const { apps, credentials, ctx, logger, signal, tracker } = context;
  const appId = stringifyAppRef(ref);
  const what = nameRepair(request, ref);
  const options = { credentials, signal };
  let changed = false;

  const begin = async (approvalId: string) => {
    tracker.set('not-started');
    const view = await callApps(`Cannot read ${formatAppName(ref)}`, () =>
      apps.getApp(ref, options),
    );
    tracker.set('not-started', repairPath(view, request));
    const plan = await callApps(`Cannot plan to ${what}`, () =>
      apps.getRepairPlan(ref, request, options),
    );
    const unchanged = plan.guards.find(it => it.isUnchanged);
    if (unchanged) {
      logger.info(`Nothing to change. ${unchanged.sentence}`);
      return {};
    }
    logPlan(ref, request, plan, logger);
    const refusal = plan.guards.find(({ guard }) => guard === plan.refusedBy);
    if (refusal) {
      throw new Error(
        `${formatAppName(ref)} was not changed: a precheck blocks the plan to ${what}. ${refusal.sentence}`,
      );
    }
    const page = `${context.appUrl}${repairPath(view, request)}`;
    const missing = whyNotAccepted(request, plan, context);
    if (missing) {
      throw new Error(
        `${formatAppName(ref)} was not changed: ${missing} and approve the plan: ${page}`,
      );
    }
    if (plan.missingAccess) {
      throw new Error(
        `${formatAppName(ref)} was not changed. ${plan.missingAccess}`,
      );
    }
    changed = true;
    if (ctx.isDryRun) return {};
    const run = await sendApproval(
      ref,
      {
        id: approvalId,
        request,
        planId: plan.id,
        expiresAt: plan.expiresAt,
        name: ref.name,
        ...(context.overwritePages &&
          plan.loss?.isPagesOnly && { acceptsLoss: true }),
        ...(context.acceptsRisks && { acceptsRisks: context.acceptsRisks }),
        reason,
      },
      context,
    );
    tracker.see(run);
    return { id: run.id };
  };

  const key = `repair.${appId}.${Object.values(request).join('.')}`;
  const { id, isOld } = await beginOnce(key, begin, ref, context);
  if (!id) return { changed };
  const run = await followRun(ref, id, context, isOld);
  requireDone(run);
  return { changed: !isOld, run, isOld };
}

/** What the template's inputs do not accept. The text ends with the verb "review". */
function whyNotAccepted(
  request: RepairRequest,
  { loss, risks = [] }: RepairPlan,
  { acceptsRisks, overwritePages }: LosslessContext,
): string | undefined {
  const mayOverwrite = 'settings' in request && loss?.isPagesOnly;
  const stake = lossAtStake({ loss: mayOverwrite ? undefined : loss, risks });
  if (stake) {
    return 'code' in stake
      ? `the plan has the risk ${stake.code}. ${stake.sentence} A template cannot accept a loss of data, the loss of a majority, or an outage that a PDB forbids. Review`
      : `a template cannot accept data loss. ${stake.sentence} Review`;
  }
  if (loss && !overwritePages)
    return `the plan loses pages. ${loss.sentence} Set overwritePages, or review`;
  const [open] = unacceptedRisks(risks, acceptsRisks);
  const codes = unacceptedRisks(risks).map(it => it.code);
  return (
    open &&
    `the plan has the risk ${open.code}. ${open.sentence} List ${codes.join(', ')} in acceptsRisks, or review`
  );
}

/**
 * Starts a repair, or finds the one that this task started earlier. A stopped
 * repair leaves nothing half done, so a retried task starts another.
 */
async function beginOnce(
  key: string,
  begin: (approvalId: string) => Promise<{ id?: string }>,
  ref: AppRef,
  context: LosslessContext,
): Promise<{ id?: string; isOld?: boolean }> {
  const { ctx } = context;
  const newId = randomUUID();
  const approvalId = await runOnce<string>(
    ctx,
    `${key}.approval`,
    async () => newId,
  );
  // An earlier attempt may have lost the answer to its approval.
  const wasStarted = async () =>
    approvalId !== newId &&
    readRun(ref, approvalId, context).then(
      () => true,
      error => {
        if (statusOf(error.cause) === 404) return false;
        throw error;
      },
    );
  let isNew = false;
  const { id } = await runOnce<{ id?: string }>(ctx, key, async () => {
    if (await wasStarted()) return { id: approvalId };
    isNew = true;
    return begin(approvalId);
  });
  if (!id || isNew) return { id };
  const { state } = await readRun(ref, id, context);
  return state === 'stopped'
    ? beginOnce(`${key}.after.${id}`, begin, ref, context)
    : { id, isOld: state === 'done' };
}
