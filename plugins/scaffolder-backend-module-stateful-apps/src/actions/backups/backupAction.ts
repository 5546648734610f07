import { stringifyAppRef } from '@stateful-apps/backstage-plugin-common';
import { formatAppName } from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { statusOf } from '../../lib/errors';
import { appRefShape, parseInput } from '../../lib/input';
import { readProgress } from '../../lib/operations/context';
import { defineAction } from '../defineAction';
import { backupExamples } from './examples';
import { loadBackups, runJob, timeoutField } from './steps';

const inputSchema = z
  .object({ ...appRefShape, timeoutSeconds: timeoutField('the backup', 1_800) })
  .strict();

const outputSchema = z.object({
  appId: z.string().describe('cluster/namespace/name'),
  backupId: z
    .string()
    .optional()
    .describe('ID of the verified backup; absent in a dry run'),
  bytes: z
    .number()
    .optional()
    .describe('Size of the backup; absent in a dry run'),
});

/** `stateful-apps:consul:backup`: takes a backup and waits until it is verified. */
export const backupAction = defineAction({
  id: 'stateful-apps:consul:backup',
  description:
    'Takes an encrypted backup of a Consul cluster and waits until it is stored and verified',
  examples: backupExamples,
  target: 'existing',
  run: 'backup',
  input: inputSchema,
  output: outputSchema,
  async handler(ctx, context) {
    const { credentials, logger } = context;
    const { timeoutSeconds, ...ref } = parseInput(inputSchema, ctx.input);
    const appId = stringifyAppRef(ref);
    const { service, backups } = await loadBackups(ref, context, 'create');
    ctx.output('appId', appId);
    for (const warning of backups.warnings) logger.warn(warning);
    if (ctx.isDryRun) {
      logger.info(`Dry run: ${formatAppName(ref)} would be backed up.`);
      return;
    }
    logger.info(`Backing up ${formatAppName(ref)}.`);
    const run = await runJob(
      ref,
      {
        name: `The backup of ${formatAppName(ref)}`,
        checkpoint: `backup.${appId}`,
        timeoutSeconds,
        start: () => service.create(ref, { credentials }),
        read: (id, reader) =>
          readProgress(reader, it => service.getRun(ref, id, it)).catch(
            error => {
              // The backend keeps only recent runs.
              if (statusOf(error) === 404) {
                return undefined;
              }
              throw error;
            },
          ),
      },
      context,
    );
    if (run.state === 'failed') {
      throw new Error(
        `The backup of ${formatAppName(ref)} failed. ${run.error}`,
      );
    }
    logger.info(`Backup ${run.backupId} is stored and verified.`);
    ctx.output('backupId', run.backupId);
    ctx.output('bytes', run.bytes);
  },
});
