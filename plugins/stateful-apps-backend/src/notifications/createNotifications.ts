import { RootConfigService } from '@backstage/backend-plugin-api';
import { parseAccessRules } from '@stateful-apps/backstage-plugin-common/internal';
import { FeatureContext } from '../core/FeatureContext';
import { isoTime } from '../lib/clock';
import { readDuration } from '../lib/durationSettings';
import { AdminAlerts } from './AdminAlerts';
import { AlertDelivery } from './AlertDelivery';
import { AlertTable } from './AlertTable';
import { AppCases } from './AppCases';
import { publishVerdicts } from './events';
import { Incidents } from './Incidents';
import { Outbox } from './Outbox';
import { OwnerAlerts } from './OwnerAlerts';

type Options = Pick<
  FeatureContext,
  | 'config'
  | 'knex'
  | 'clock'
  | 'logger'
  | 'notifications'
  | 'store'
  | 'discovery'
  | 'auth'
> &
  Pick<ConstructorParameters<typeof AppCases>[0], 'reportOf'> &
  Pick<
    ConstructorParameters<typeof OwnerAlerts>[0],
    'owners' | 'listedBy' | 'wasTurnedOff'
  > &
  Omit<ConstructorParameters<typeof Incidents>[0], 'apps'> &
  Pick<ConstructorParameters<typeof AdminAlerts>[0], 'owners'>;

/** @throws if a setting is invalid. */
export function readNotificationSettings(config: RootConfigService) {
  return {
    isEnabled:
      config.getOptionalBoolean('statefulApps.notifications.enabled') !== false,
    delayMs: readDuration(config, 'notifications.delay'),
  };
}

/** The outbox, with the alerts about existing apps. Other features can add to it until `start`. */
export function createAlerts(options: Options) {
  const { config, knex, clock } = options;
  const { isEnabled, delayMs } = readNotificationSettings(config);
  const table = new AlertTable(knex);
  const admins =
    parseAccessRules(config.getOptional('statefulApps.access'))?.adminGroups ??
    [];
  const apps = options.store;
  const incidents = new Incidents({ ...options, apps });
  const shared = { ...options, apps, table, incidents, delayMs };
  const cases = new AppCases(shared);
  const outbox = new Outbox(shared);
  const adminAlerts = new AdminAlerts({ ...shared, cases, admins });
  outbox.add(
    new OwnerAlerts({
      ...shared,
      cases,
      isCovered: () => adminAlerts.coversBackups,
    }),
  );
  outbox.add(adminAlerts);
  return {
    outbox,
    table,
    adminAlerts,
    incidents,
    delivery: new AlertDelivery({ ...options, isEnabled, admins, outbox }),
    /** Absent if notifications are disabled. */
    delayMs: isEnabled ? delayMs : undefined,
    start: async () => (isEnabled ? outbox.start() : undefined),
    /** The alert of an existing app is kept however old it is, so that its end is sent. */
    prune: (before: string) =>
      table.prune(
        before,
        cases.all().flatMap(it => [it.id, it.name]),
        isoTime(clock),
      ),
  };
}

export type Alerts = ReturnType<typeof createAlerts>;

/** Starts to tell others of changes: in notifications, and as events. */
export async function startNotifications(
  context: FeatureContext,
  alerts: Alerts,
): Promise<void> {
  const { clock, owners, timeline, teardown, retry } = context;
  teardown.add(
    publishVerdicts({ ...context, apps: context.store }),
    owners.watch(clock),
    timeline.correctUnknown(clock),
  );
  await retry.run(alerts.start);
  teardown.add(() => alerts.outbox.stop());
}
