import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import {
  AppRef,
  AppView,
  BackupsView,
  RepairRequest,
  RepairsView,
  RestoreRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  describeChanges,
  describeRun,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { callApps, explainError } from '../../lib/errors';
import { appRefShape, parseInput } from '../../lib/input';
import { awaitApproval } from '../../lib/operations/awaitApproval';
import { logPlan, awaitPlan } from '../../lib/operations/awaitPlan';
import { RepairContext } from '../../lib/operations/context';
import { followRun, requireDone } from '../../lib/operations/followRun';
import { repairPath } from '../../lib/operations/links';
import { prepareOrResume, runOnce } from '../../lib/runOnce';
import { Clock } from '../../lib/wait';
import { ActionDependencies } from '../ActionDependencies';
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
        prefix => !/^\/+$/.test(prefix),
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
  changed: z.boolean(),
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
  report: z.string().describe('What was done and what was lost, as Markdown'),
});

/** A recreated StatefulSet has no recovery offer, and its newest backup may be of the empty cluster. */
function backupToRestore(ref: AppRef, backups: BackupsView): string {
  const id = defaultBackupId(ref, backups);
  const lostAt = backups.items.find(it => it.id === id)?.afterLossAt;
  if (backups.recovery || lostAt === undefined) return id;
  throw new Error(
    `The newest backup of ${stringifyAppRef(
      ref,
    )} was taken after the data loss of ${lostAt}, and lacks the lost data. Name the backup to restore in the input \`backup\`.`,
  );
}

/** `stateful-apps:consul:restore`: plans a restore, waits for its approval, and follows it. */
export function createRestoreAction({
  apps,
  auth,
  clock,
  appUrl,
}: ActionDependencies & {
  clock: Clock;
  /** Base URL of the frontend. A task's log links only absolute URLs. */
  appUrl: string;
}) {
  return createTemplateAction({
    id: 'stateful-apps:consul:restore',
    description:
      "Plans the restore of a Consul backup or of selected keys, waits until an operator approves the plan on the app's tab, and follows the restore until it finishes",
    examples: restoreExamples,
    supportsDryRun: true,
    schema: { input: () => inputSchema, output: () => outputSchema },
    async handler(ctx) {
      const input = parseInput(consistentInput, ctx.input);
      const { backup, keys, prefix: typed, timeoutSeconds, ...ref } = input;
      const { logger, signal } = ctx;
      const appId = stringifyAppRef(ref);
      const credentials = await ctx.getInitiatorCredentials();
      const context = { apps, auth, clock, credentials, logger, signal };
      const prepared = await prepareOrResume(
        ctx,
        `restore.${appId}.prepared`,
        async () => {
          const { view, backups } = await loadBackups(ref, context);
          // A recovered task keeps its choice, even if a newer backup exists by then.
          const chosen =
            backup ||
            (await runOnce(ctx, `restore.${appId}.backup`, async () =>
              backupToRestore(ref, backups),
            ));
          // No Consul key starts with a slash, and `consul kv` drops it too.
          const prefix = typed?.replace(/^\/+/, '');
          const request: RestoreRequest = {
            repair: 'restore',
            backup: chosen,
            ...(keys && { keys: [...new Set(keys)] }),
            ...(prefix && { prefix }),
          };

          const repairs = await callApps(
            `The repairs of ${appId} could not be listed`,
            () => apps.getRepairs(ref, { credentials, signal }),
          );
          const before = await runOnce(
            ctx,
            `restore.${appId}.before`,
            async () =>
              repairs.repairs
                .filter(({ state }) => state !== 'running')
                .map(({ id }) => id),
          );
          const isApproved = repairs.repairs.some(
            ({ id, state, request: other }) =>
              isSameRestore(request, other) &&
              !before.includes(id) &&
              (state === 'running' || state === 'done'),
          );
          if (!isApproved || ctx.isDryRun) {
            await logRestorePlan(view, request, repairs, context);
            if (ctx.isDryRun) return { request, before };
            const denied = repairs.off ?? backups.denied.restore;
            if (denied)
              logger.warn(`You cannot approve it yourself. ${denied}`);
            const page = `${appUrl}${repairPath(view, request)}`;
            logger.info(`Review the changes and approve the plan: ${page}`);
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
        ctx.output('changed', true);
        return;
      }
      const approved = await awaitApproval({ ref }, prepared.before, {
        ...context,
        matches: other => isSameRestore(prepared.request, other),
        deadline: clock.now() + timeoutSeconds * 1_000,
      });
      logger.info(`Approved by ${approved.approvedBy}:`);
      const run = await followRun(ref, approved.id, context);
      ctx.output('repairId', run.id);
      ctx.output('safetyBackupId', run.safetyBackup);
      ctx.output('report', describeRun(run));
      requireDone(run);
      logger.info(`Backup ${backupId} is restored. ${run.why ?? ''}`);
    },
  });
}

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

/** The approver may skip the safety backup, but must restore the same keys from the same backup. */
function isSameRestore(wanted: RestoreRequest, other: RepairRequest): boolean {
  const scope = ({ backup, prefix, keys = [] }: RestoreRequest) =>
    JSON.stringify([backup, prefix, [...keys].sort()]);
  return other.repair === 'restore' && scope(other) === scope(wanted);
}
