import {
  AppRef,
  BackupsView,
  RestoreRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  backupToRestore,
  changedNoKey,
  formatAppName,
  describeChanges,
  isRootPrefix,
  restoreRequest,
  withoutNames,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { explainError } from '../../lib/errors';
import {
  appRefShape,
  changedField,
  parseInput,
  phaseShape,
} from '../../lib/input';
import { ApprovalWatch } from '../../lib/operations/ApprovalWatch';
import { logPlan, awaitPlan } from '../../lib/operations/awaitPlan';
import { RepairContext } from '../../lib/operations/context';
import { followRun, requireDone } from '../../lib/operations/followRun';
import { repairPath } from '../../lib/operations/links';
import {
  reportRun,
  summarize,
  summaryShape,
} from '../../lib/operations/result';
import { runOnce } from '../../lib/runOnce';
import { defineAction, StepContext } from '../defineAction';
import { restoreExamples } from './examples';
import {
  backupIdField,
  defaultBackupId,
  loadBackups,
  timeoutField,
} from './steps';

const inputSchema = z
  .object({
    ...appRefShape,
    backup: backupIdField.describe(
      'ID of the backup. Default: the last backup before a data loss, otherwise the newest that is not a safety backup or an upload',
    ),
    keys: z
      .array(z.string().min(1))
      .min(1, 'must name at least one key; omit it to restore everything')
      .max(100, 'must name at most 100 keys; use prefix for more')
      .optional()
      .describe('Restores only these keys, at most 100'),
    prefix: z
      .string()
      .trim()
      .refine(
        prefix => !isRootPrefix(prefix),
        'must name a prefix, such as config/; omit it to restore everything',
      )
      .optional()
      .describe('Restores only the keys with this prefix, such as config/'),
    timeoutSeconds: timeoutField('the approval of the plan', 3_600),
    ...phaseShape,
  })
  .strict();

const consistentInput = inputSchema
  .refine(({ keys, prefix }) => !(keys && prefix), {
    path: ['prefix'],
    message: 'cannot be combined with keys',
  })
  .refine(({ backup, repairId }) => backup || !repairId, {
    path: ['backup'],
    message: "is required with repairId. Give the earlier step's backupId",
  });

const outputSchema = z.object({
  changed: changedField,
  appId: z.string().describe('cluster/namespace/name'),
  backupId: z.string().describe('ID of the restored backup'),
  repairId: z
    .string()
    .optional()
    .describe('ID of the restore among the repairs; absent in a dry run'),
  safetyBackupId: z
    .string()
    .optional()
    .describe('ID of the backup that undoes the restore, if one was taken'),
  ...summaryShape,
  report: z.string().describe('What was done and what was lost, as Markdown'),
});

/** @throws Error if no backup is safe to restore without being named. */
function requireBackup(ref: AppRef, backups: BackupsView): string {
  const { id, lostAt } = backupToRestore(backups);
  if (lostAt === undefined) return id ?? defaultBackupId(ref, backups);
  throw new Error(
    `The newest backup of ${formatAppName(ref)} was taken after the data loss of ${lostAt}, and lacks the lost data. Name the backup to restore in the input \`backup\`.`,
  );
}

/** `stateful-apps:consul:restore`: plans a restore, waits for its approval, and follows it. */
export const restoreAction = defineAction({
  id: 'stateful-apps:consul:restore',
  description:
    "Plans the restore of a Consul backup or of selected keys, and follows the restore once a user has approved it, in the form or on the app's tab",
  examples: restoreExamples,
  target: 'existing',
  run: 'restore',
  refusesBlank: ['prefix', 'keys'],
  reportsStatus: true,
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const { appUrl, logger } = context;
    const { backup, keys, prefix, timeoutSeconds, follow, repairId, ...ref } =
      parseInput(consistentInput, ctx.input);
    const appId = stringifyAppRef(ref);
    // A recovered task keeps its choice, even if a newer backup exists by then.
    const chosen =
      backup ||
      (await runOnce(ctx, `restore.${appId}.backup`, async () =>
        requireBackup(
          ref,
          (await loadBackups(ref, { ...context, logger: undefined })).backups,
        ),
      ));
    const request = restoreRequest(chosen, { keys, prefix });
    const watch = new ApprovalWatch(
      ref,
      request,
      `restore.${appId}.before`,
      context,
    );
    const foundId =
      (await watch.takeOver(repairId)) ??
      (await prepare(ref, request, watch, context));
    ctx.output('appId', appId);
    ctx.output('backupId', request.backup);
    if (ctx.isDryRun) {
      logger.info('Dry run: nothing is restored.');
      ctx.output('report', 'Dry run: nothing was restored.');
      ctx.output('summary', 'Dry run: nothing was restored.');
      ctx.output('changed', true);
      return;
    }
    const runId = foundId ?? (await watch.wait<never>(timeoutSeconds));
    const isOld = runId === watch.completedId;
    ctx.output('changed', !isOld);
    ctx.output('repairId', runId);
    if (!follow) {
      ctx.output('summary', watch.handOver(runId));
      return;
    }
    const run = await followRun(ref, runId, context, isOld);
    logger.info(`Approved by ${run.approvedBy}.`);
    ctx.output('safetyBackupId', run.safetyBackup);
    ctx.output('report', reportRun(run, isOld));
    requireDone(run);
    ctx.output('summary', summarize(ref, run, appUrl, isOld));
    if (isOld) return;
    ctx.output('changed', !changedNoKey(run));
    logger.info(
      `The restore of backup ${request.backup} is done. ${run.why ?? ''}`,
    );
  },
});

/**
 * Finds the approved run, or else logs the plan and its changes.
 *
 * @throws Error if the plan or the consent is refused, or no user can approve it.
 */
async function prepare(
  ref: AppRef,
  request: RestoreRequest,
  watch: ApprovalWatch,
  context: StepContext,
): Promise<string | undefined> {
  const { appUrl, ctx, logger } = context;
  const { view, backups } = await loadBackups(ref, context);
  const { repairs, refused, ...found } = await watch.begin(view);
  const runId = found.runId ?? watch.completedId;
  if (refused) throw new Error(refused);
  if (runId && !ctx.isDryRun) return runId;
  if (repairs.isOffForAll)
    throw new Error(`A restore requires repairs. ${repairs.off}`);
  logger.warn(
    `The plan and its prechecks: ${appUrl}${repairPath(view, request)}`,
  );
  const { plan, refusal } = await awaitPlan(view, request, context);
  // A restore that was approved during the wait makes the prechecks fail.
  const approvedId = refusal && (await watch.find());
  if (approvedId) return approvedId;
  logPlan(ref, request, plan, logger);
  if (refusal)
    throw new Error(
      `The restore is refused: a precheck failed. ${refusal.sentence}`,
    );
  await logChanges(ref, request, context);
  const denied = repairs.off ?? backups.denied.restore;
  if (denied) logger.warn(`You cannot approve it yourself. ${denied}`);
  return undefined;
}

/** A cluster without a leader cannot be compared, but its restore can be approved. */
async function logChanges(
  ref: AppRef,
  { backup, keys, prefix }: RestoreRequest,
  { apps, credentials, logger, signal }: RepairContext,
): Promise<void> {
  try {
    const options = { credentials, signal };
    const diff = await apps.backups.diff(
      ref,
      backup,
      { keys, prefix },
      options,
    );
    if (!diff.changes) return;
    // Every user may be able to read the task.
    const { warnings, records } = describeChanges(withoutNames(diff.changes));
    // One message each, because the scaffolder can reorder separate lines.
    if (warnings.length > 0)
      logger.warn(['Warnings:', ...warnings].join('\n  '));
    logger.info(
      records.length > 0
        ? ['The restore changes:', ...records].join('\n  ')
        : 'The cluster already matches the backup.',
    );
    if (records.length > 0) logger.info("The plan's page lists the names.");
  } catch (error) {
    signal?.throwIfAborted();
    logger.warn(
      `The backup could not be compared with the cluster, so the changes are unknown: ${explainError(error)}`,
    );
  }
}
