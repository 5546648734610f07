import {
  AppRef,
  AppView,
  BackupsView,
  RepairsView,
  RestoreRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  backupToRestore,
  describeChanges,
  describeRun,
  isRootPrefix,
  restoreRequest,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { explainError } from '../../lib/errors';
import { appRefShape, changedField, parseInput } from '../../lib/input';
import {
  awaitApproval,
  findApproval,
} from '../../lib/operations/awaitApproval';
import { logPlan, awaitPlan } from '../../lib/operations/awaitPlan';
import { RepairContext } from '../../lib/operations/context';
import { followRun, requireDone } from '../../lib/operations/followRun';
import { repairPath } from '../../lib/operations/links';
import { summarize, summaryShape } from '../../lib/operations/result';
import { prepareOrResume, runOnce } from '../../lib/runOnce';
import { defineAction } from '../defineAction';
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
  })
  .strict();

const consistentInput = inputSchema.refine(
  ({ keys, prefix }) => !(keys && prefix),
  { path: ['prefix'], message: 'cannot be combined with keys' },
);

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
  const { lostAt } = backupToRestore(backups);
  if (lostAt === undefined) return defaultBackupId(ref, backups);
  throw new Error(
    `The newest backup of ${stringifyAppRef(
      ref,
    )} was taken after the data loss of ${lostAt}, and lacks the lost data. Name the backup to restore in the input \`backup\`.`,
  );
}

/** `stateful-apps:consul:restore`: plans a restore, waits for its approval, and follows it. */
export const restoreAction = defineAction({
  id: 'stateful-apps:consul:restore',
  description:
    "Plans the restore of a Consul backup or of selected keys, and follows the restore once a user has approved it, in the form or on the app's tab",
  examples: restoreExamples,
  target: 'existing',
  refusesBlank: ['prefix', 'keys'],
  reportsStatus: true,
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const { appUrl, logger } = context;
    const input = parseInput(consistentInput, ctx.input);
    const { backup, keys, prefix, timeoutSeconds, ...ref } = input;
    const appId = stringifyAppRef(ref);
    let runId: string | undefined;
    const prepared = await prepareOrResume(
      ctx,
      `restore.${appId}.prepared`,
      async () => {
        const { view, backups } = await loadBackups(ref, context);
        // A recovered task keeps its choice, even if a newer backup exists by then.
        const chosen =
          backup ||
          (await runOnce(ctx, `restore.${appId}.backup`, async () =>
            requireBackup(ref, backups),
          ));
        const request = restoreRequest(chosen, { keys, prefix });
        const found = await findApproval(
          ref,
          request,
          `restore.${appId}.before`,
          context,
        );
        const { repairs, before } = found;
        runId = found.runId;
        if (!runId || ctx.isDryRun) {
          const page = `${appUrl}${repairPath(view, request)}`;
          logger.warn(`The plan and its prechecks: ${page}`);
          await logRestorePlan(view, request, repairs, context);
          if (ctx.isDryRun) return { request, before };
          const denied = repairs.off ?? backups.denied.restore;
          if (denied) logger.warn(`You cannot approve it yourself. ${denied}`);
          logger.warn(
            `Waiting for a user to review the changes and approve the plan: ${page}`,
          );
        }
        return { request, before };
      },
    );
    const { backup: backupId } = prepared.request;
    ctx.output('appId', appId);
    ctx.output('backupId', backupId);
    if (ctx.isDryRun) {
      logger.info('Dry run: nothing is restored.');
      ctx.output('report', 'Dry run: nothing was restored.');
      ctx.output('summary', 'Dry run: nothing was restored.');
      ctx.output('changed', true);
      return;
    }
    runId ??= await awaitApproval(ref, prepared.request, prepared.before, {
      ...context,
      timeoutSeconds,
    });
    const run = await followRun(ref, runId, context);
    logger.info(`Approved by ${run.approvedBy}.`);
    ctx.output('repairId', run.id);
    ctx.output('safetyBackupId', run.safetyBackup);
    ctx.output('report', describeRun(run));
    requireDone(run);
    ctx.output('changed', true);
    ctx.output('summary', summarize(ref, run, appUrl));
    logger.info(`Backup ${backupId} is restored. ${run.why ?? ''}`);
  },
});

/** @throws Error if the plan is refused or no user can approve it. */
async function logRestorePlan(
  view: AppView,
  request: RestoreRequest,
  { off, isOffForAll }: RepairsView,
  context: RepairContext,
): Promise<void> {
  const unchanged = `${stringifyAppRef(view.ref)} was not changed`;
  if (isOffForAll) {
    throw new Error(`${unchanged}: a restore requires repairs. ${off}`);
  }
  const { plan, refusal } = await awaitPlan(view, request, context);
  logPlan(view.ref, request, plan, context.logger);
  if (refusal) {
    throw new Error(`${unchanged}: a precheck failed. ${refusal.sentence}`);
  }
  await logChanges(view.ref, request, context);
}

/** A cluster without a leader cannot be compared, but its restore can be approved. */
async function logChanges(
  ref: AppRef,
  { backup, keys, prefix }: RestoreRequest,
  { apps, credentials, logger, signal }: RepairContext,
): Promise<void> {
  try {
    const options = { credentials, signal };
    const diff = await apps.backups?.diff?.(
      ref,
      backup,
      { keys, prefix },
      options,
    );
    if (!diff?.changes) return;
    const { warnings, records } = describeChanges(diff.changes);
    // One message each, because the scaffolder can reorder separate lines.
    if (warnings.length > 0)
      logger.warn(['Warnings:', ...warnings].join('\n  '));
    logger.info(
      records.length > 0
        ? ['The restore changes:', ...records].join('\n  ')
        : 'The cluster already matches the backup.',
    );
  } catch (error) {
    signal?.throwIfAborted();
    logger.warn(
      `The backup could not be compared with the cluster, so the changes are unknown: ${explainError(
        error,
      )}`,
    );
  }
}
