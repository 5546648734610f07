import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { withUtcTimes } from '@stateful-apps/backstage-plugin-common/internal';
import { Finding, Notice, Waiting } from '@stateful-apps/engine/notifications';
import type { Recipients } from '../auth/OwnerCheck';
import { AlertKey, AlertRow } from './AlertTable';

/** A notification, and who gets it. */
export interface Message extends Recipients {
  notice: Notice;
  topic: 'verdict' | 'backup' | 'certificate' | 'deletion';
  link: string;
  /** Begins the scope of a new notification. */
  name: string;
  /** Whom to tell of the end. Default: `entityRefs`. */
  remember?: string[];
  /** Users among the recipients who get another notification about all its problems. */
  excluded?: string[];
  /** Set if its alerts do not each have their own notification. */
  isDigest?: boolean;
}

/** A finding, and how to address it. */
export interface Alert extends AlertKey, Finding {
  source: AlertSource<any>;
  /** From `stringifyAppRef`, if it is about the problem of an app. */
  appName?: string;
}

/** Lists what is wrong now. The outbox decides when to send it, and sends it once. */
export interface AlertSource<T extends Alert> {
  list(): T[];
  /** Groups new alerts. One that is omitted waits, because nobody is to get it yet. */
  group(alerts: T[]): Promise<Array<T & Omit<Waiting, 'dueAt'>>>;
  /** The notification about these alerts, or nothing if it has to wait. */
  open(alerts: T[]): Promise<Message | undefined>;
  /** The notification that replaces theirs. `rows` has all of its alerts, and `last` ended last. */
  close(last: T, rows: AlertRow[]): Promise<Message | undefined>;
}

/** Column sizes in the notifications backend. */
const MAX_TITLE = 255;
export const MAX_SCOPE = 255;

export function toNotification(
  { notice, topic, link }: Message,
  entityRef: string[],
  { scope, excluded }: Pick<AlertRow, 'scope' | 'excluded'>,
): NotificationSendOptions {
  const { title, description, severity } = notice;
  const excludeEntityRef: string[] = JSON.parse(excluded ?? '[]');
  return {
    recipients: {
      type: 'entity',
      entityRef,
      ...(excludeEntityRef.length > 0 && { excludeEntityRef }),
    },
    payload: {
      title: withUtcTimes(title).slice(0, MAX_TITLE),
      description: description && withUtcTimes(description),
      severity,
      link,
      topic,
      scope,
    },
  };
}

/**
 * What to record for an alert, and whether to send it.
 *
 * @param earlier - Absent if the alert is new.
 * @returns `undefined` if nothing changes.
 */
export function nextDelivery(
  earlier: AlertRow['state'] | undefined,
  reach: Recipients['reach'],
): { state: AlertRow['state']; sends: boolean } | undefined {
  if (reach === 'unknown')
    return earlier ? undefined : { state: 'unsure', sends: true };
  const state = reach === 'nobody' ? 'nobody' : 'delivered';
  if (earlier === state) return undefined;
  // An unsure alert went to the owners, but not to the administrators.
  return { state, sends: earlier !== 'unsure' || reach === 'administrators' };
}
