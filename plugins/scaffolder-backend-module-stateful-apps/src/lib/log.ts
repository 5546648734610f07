import {
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import {
  AppView,
  ConsulMembersView,
  formatMembers,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { explainError } from '../log/explainError';
import { isTransient } from '../wait/mayPass';
import { SERVER_COMMAND_TIMEOUT_MS } from '../wait/SERVERS_PATIENCE_MS';
import { pollUntil, WaitOptions } from './wait';

/**
 * Tells the members of a Consul cluster as `consul members` prints them in one
 * of its pods, or as the backend sees them where that cannot be run.
 *
 * @returns the table.
 */
export async function logMembers(
  view: AppView,
  options: WaitOptions & {
    apps: StatefulAppsService;
    credentials: BackstageCredentials;
    logger: LoggerService;
  },
): Promise<string> {
  const { apps, clock, credentials, deadline, logger, signal } = options;
  let failure = '';
  const answer = await pollUntil<{ members?: ConsulMembersView }>(
    async () => {
      try {
        const members = await apps.getConsulMembers(view.ref, {
          credentials,
          signal,
        });
        return { members };
      } catch (error) {
        signal?.throwIfAborted();
        failure = explainError(error);
        return isTransient(error) ? undefined : {};
      }
    },
    {
      ...options,
      deadline: Math.min(deadline, clock.now() + SERVER_COMMAND_TIMEOUT_MS),
    },
  );
  const members = answer?.members;
  const text = members ? members.text.trimEnd() : formatMembers(view);
  if (members) logger.info(`consul members, in ${members.pod}:`);
  else {
    logger.warn(
      `consul members could not be run: ${failure} The members as they were last seen from outside:`,
    );
  }
  for (const line of text.split('\n')) logger.info(`  ${line}`);
  // Templates show the table in a Markdown code block, which a member's name must not close.
  return text.replace(/`{3,}|~{3,}/g, fence => [...fence].join(' '));
}
