import {
  CreateAppRequest,
  CreateAppResult,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { runOnce } from './runOnce';
import { callApps } from '../log/callApps';
import { countChanges } from '../log/countChanges';
import { logChanges } from '../log/logChanges';
import { logPreflight } from '../log/logPreflight';
import { objectName } from '../log/objectName';
import { CreateContext } from '../create/CreateContext';

/**
 * Has the backend create the app on behalf of the initiator and tells all of it
 * in the log.
 *
 * @returns how many objects were created or changed, or would be in a dry run.
 * @throws Error that says what exists and how to go on.
 */
export async function applyApp(
  ctx: CreateContext,
  request: CreateAppRequest,
  apps: StatefulAppsService,
): Promise<number> {
  const appId = stringifyAppRef(request.ref);
  const dryRun = ctx.isDryRun === true;
  const credentials = await ctx.getInitiatorCredentials();
  // The number alone is kept for a task that is recovered: differences are long.
  return runOnce(ctx, `create.${appId}`, async () => {
    const answer = await callApps(whatItMeans(appId, dryRun), () =>
      apps.createApp(request, { credentials, dryRun, signal: ctx.signal }),
    );
    tell(ctx, appId, answer);
    return countChanges(answer.changes);
  });
}

function whatItMeans(appId: string, dryRun: boolean): string {
  return dryRun
    ? `${appId} could not be tried`
    : `The creation of ${appId} was not confirmed. Run it again: what exists by then stays as it is. Or remove it with stateful-apps:delete`;
}

/** @throws Error unless all objects are as asked for. */
function tell(
  { logger }: CreateContext,
  appId: string,
  { preflight, changes, notes, outcome, failure, dryRun }: CreateAppResult,
): void {
  logPreflight(preflight, logger);
  if (outcome === 'refused') {
    const refusals = preflight.findings
      .filter(({ level }) => level === 'refusal')
      .map(({ sentence, next }) => [sentence, next].filter(Boolean).join(' '));
    throw new Error(
      `${appId} is refused, and nothing was written. ${refusals.join(' ')}`,
    );
  }
  logger.info(dryRun ? 'What would be done:' : 'What was done:');
  logChanges(changes, logger);
  for (const note of notes) logger.info(note);
  if (failure) {
    throw new Error(
      `${appId} ${
        dryRun ? 'would not be' : 'is not'
      } wholly there: ${objectName(failure.object)}: ${failure.message} ${
        failure.next
      }`,
    );
  }
  const count = countChanges(changes);
  if (count === 0) logger.info(`${appId} is as asked for: nothing to change.`);
  else {
    logger.info(
      `${appId}: ${count} of ${changes.length} objects ${
        dryRun ? 'would be written; nothing was' : 'written'
      }.`,
    );
  }
}
