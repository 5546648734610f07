import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  AppView,
  BackupOperation,
  BackupsView,
} from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  defaultBackup,
  formatAppName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { BackupsService } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod/v3';
import { callApps } from '../../lib/errors';
import { RepairContext, TaskContext } from '../../lib/operations/context';
import { requireConsul } from '../../lib/requireConsul';
import { runOnce } from '../../lib/runOnce';
import { pollUntil } from '../../lib/wait';

const POLL_MS = 1_000;

/** An optional backup ID. Forms send an empty string for a field that was left empty. */
export const backupIdField = z.string().trim().max(200).optional();

/** How long a step waits, with what it waits for. */
export function timeoutField(what: string, defaultSeconds: number) {
  return z
    .number()
    .int()
    .min(60)
    .max(86_400)
    .default(defaultSeconds)
    .describe(
      `How long to wait for ${what}, 60 to 86400 seconds. Default: ${defaultSeconds}`,
    );
}

/**
 * Loads a Consul app and its backups.
 *
 * @param operation - what the task's user must be allowed to do, so that a dry run fails as the real run would.
 * @throws Error if the app is not Consul, backups are disabled, or the operation is denied.
 */
export async function loadBackups(
  ref: AppRef,
  {
    apps,
    credentials,
    logger,
    signal,
  }: Pick<RepairContext, 'apps' | 'credentials' | 'signal'> & {
    logger?: LoggerService;
  },
  operation?: BackupOperation,
): Promise<{ view: AppView; service: BackupsService; backups: BackupsView }> {
  const service = apps.backups;
  const view = await callApps(`${formatAppName(ref)} could not be read`, () =>
    apps.getApp(ref, { credentials, signal }),
  );
  requireConsul(view);
  const backups = await callApps(
    `The backups of ${formatAppName(ref)} could not be listed`,
    () => service.list(ref, { credentials, signal }),
  );
  if (backups.disabled !== undefined) {
    throw new Error(
      `Backups of ${formatAppName(ref)} are disabled. ${backups.disabled}`,
    );
  }
  const denied = operation && backups.denied[operation];
  if (denied !== undefined) {
    throw new Error(
      `You cannot ${operation} a backup of ${formatAppName(ref)}. ${denied}`,
    );
  }
  const { message, backupId } = backups.status.missingData ?? {};
  if (message) {
    logger?.warn(backupId ? `${message} That backup is ${backupId}.` : message);
  }
  return { view, service, backups };
}

/** @throws Error if the app has no default backup. */
export function defaultBackupId(ref: AppRef, backups: BackupsView): string {
  const id = defaultBackup(backups);
  if (id) return id;
  throw new Error(
    `${formatAppName(ref)} has no backup to use by default. Take a backup, or name one in the input \`backup\`.`,
  );
}

/** A backup run, a rehearsal or a restore test. */
interface Job {
  id: string;
  state: string;
  startedAt: string;
}

/**
 * Starts a job and waits for its end. A recovered or retried task follows the
 * job that it started before, and starts another only if that job failed, had
 * no result or is no longer known.
 *
 * @throws Error if the job cannot be read or does not end in time.
 */
export async function runJob<TJob extends Job>(
  ref: AppRef,
  job: {
    /** For messages, such as "The backup of a/b/c". */
    name: string;
    checkpoint: string;
    timeoutSeconds: number;
    /** Takes no signal: a cancelled task must learn whether its job has started. */
    start(): Promise<TJob>;
    read(id: string, context: RepairContext): Promise<TJob | undefined>;
  },
  context: TaskContext,
): Promise<TJob> {
  const { appUrl, ctx, clock, logger, tracker } = context;
  const path = appLink(
    ref,
    undefined,
    new URLSearchParams({ tab: 'protection' }),
  );
  const read = (id: string) =>
    tracker.read(async signal => {
      tracker.set('unknown', path);
      const found = await callApps(`${job.name} could not be read`, () =>
        job.read(id, { ...context, signal }),
      );
      if (found)
        tracker.set(found.state === 'running' ? 'running' : 'ended', path);
      return found;
    }, context.signal);
  let isNew = false;
  const id = await runOnce(ctx, job.checkpoint, async () => {
    isNew = true;
    context.signal?.throwIfAborted();
    const started = await callApps(`${job.name} could not be started`, () =>
      tracker.start(job.start, path),
    );
    tracker.set('running', path);
    return started.id;
  });
  if (!isNew) {
    const earlier = await read(id);
    if (!earlier || ['failed', 'not-tested'].includes(earlier.state)) {
      tracker.set('not-started');
      const checkpoint = `${job.checkpoint}.after.${id}`;
      return runJob(ref, { ...job, checkpoint }, context);
    }
    if (earlier.state !== 'running') {
      logger.warn(
        `This attempt started no new ${tracker.noun}. The result is that of the ${tracker.noun} from ${earlier.startedAt}. For a new one, start the template again.`,
      );
      return earlier;
    }
  }
  logger.info(
    `Cancelling this task does not stop the ${tracker.noun}. Its page: ${appUrl}${path}`,
  );
  const poll = async () => {
    const current = await read(id);
    if (!current)
      throw new Error(`${job.name} is no longer listed. Run the step again.`);
    return current.state === 'running' ? undefined : current;
  };
  const deadline = clock.now() + job.timeoutSeconds * 1_000;
  const ended = await pollUntil(poll, {
    ...context,
    deadline,
    intervalMs: POLL_MS,
  });
  if (ended) return ended;
  throw new Error(
    `${job.name} did not finish within ${job.timeoutSeconds} seconds. Select Retry to wait again, or raise \`timeoutSeconds\`.`,
  );
}
