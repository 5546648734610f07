import { SetupCheck } from '../common';
import { AlertFacts } from './facts';
import { Finding, sentence } from './findings';

const MISSING =
  'Nobody is alerted, not even of lost data, because this Backstage has no notifications plugin.';
const CHECK_PLUGIN =
  "Check the notifications plugin's log, and that this backend reaches it.";

/** Whether alerts reach anybody. */
export function assessAlerts(facts: AlertFacts): Finding {
  const { isEnabled, plugin, failure, hasEmptyAdmins } = facts;
  if (!isEnabled)
    return {
      status: 'skipped',
      message:
        'Nobody is alerted, because statefulApps.notifications.enabled is false.',
    };
  if (plugin === 'missing')
    return {
      status: 'failed',
      message: MISSING,
      fix: 'Run "node dist-packages/install.mjs --notifications" in your Backstage repository. To run without alerts, set statefulApps.notifications.enabled to false.',
    };
  if (failure)
    return {
      status: 'failed',
      message: `An alert could not be sent: ${sentence(failure)}`,
      fix: CHECK_PLUGIN,
    };
  if (plugin === 'silent')
    return {
      status: 'not-tested',
      message:
        'The notifications plugin did not respond, or did not accept this backend.',
      fix: CHECK_PLUGIN,
    };
  if (hasEmptyAdmins)
    return {
      status: 'warning',
      message:
        'statefulApps.access.adminGroups has no members in the catalog, so no administrator is alerted of lost data, or of apps without an owner.',
      fix: 'Add these groups and their members to the catalog, or correct the setting.',
    };
  return {
    status: 'passed',
    message:
      'The notifications plugin responds. Send a test alert to check that it reaches you.',
  };
}

/** The result of a test alert. @internal */
export function assessTestAlert(facts: AlertFacts, user: string): SetupCheck {
  const finding = assessAlerts(facts);
  return {
    id: 'test-alert',
    title: 'Test alert',
    ...finding,
    ...(finding.status === 'passed' && {
      message: `Backstage accepted an alert for ${user}. If it is not in your notifications, check your notification settings, and that the app has the notifications page.`,
    }),
  };
}

/** Why alerts do not arrive, for any user. It has no error, which can name hosts. @internal */
export function describeUndelivered(facts: AlertFacts): string | undefined {
  if (facts.plugin === 'missing')
    return `${MISSING} An administrator finds the fix in the setup check.`;
  return (
    facts.failure &&
    'An alert could not be sent, and is being retried. An administrator finds the cause in the setup check.'
  );
}
