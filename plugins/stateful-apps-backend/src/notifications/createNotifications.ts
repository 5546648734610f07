import { FeatureContext } from '../core/FeatureContext';
import { AdminAlerts } from './AdminAlerts';
import { startCertificateNotifications } from './certificateNotifications';
import { DatabaseNoticeStore } from './DatabaseNoticeStore';
import { publishVerdicts } from './events';
import { IncidentRecipients } from './IncidentRecipients';
import { NoticeRetention } from './NoticeStore';
import { startOwnerNotifications } from './OwnerNotifier';

/** Other features use its parts at once. Changes of status are only sent after `start`. */
export function createNotifications(context: FeatureContext) {
  const { knex, clock, owners, timeline, teardown, retry } = context;
  const notices = new DatabaseNoticeStore(knex);
  const incidents = new IncidentRecipients(knex, clock);
  const options = { ...context, apps: context.store, store: notices };
  const adminAlerts = new AdminAlerts(options);
  return {
    parts: { notices, incidents, adminAlerts },
    memories: [adminAlerts, incidents, new NoticeRetention(options)],
    async start() {
      teardown.add(
        publishVerdicts(options),
        adminAlerts.start(),
        owners.watch(clock),
        timeline.correctUnknown(clock),
        startCertificateNotifications(options),
      );
      teardown.add(
        await retry.run(() =>
          startOwnerNotifications({ ...options, incidents }),
        ),
      );
    },
  };
}
