import { SendTime } from '../../live/LiveSource';

/**
 * When the backend sent data, and how old they were then. Both instants are of
 * its clock; that of the browser may be hours off. A backend that does not tell
 * when it sent them is taken to have had them new.
 */
export function sendTimeOf(told: { asOf: string; sentAt?: string }): SendTime {
  const sentAt = Date.parse(told.sentAt ?? told.asOf);
  const lag = sentAt - Date.parse(told.asOf);
  return { lagMs: lag > 0 ? lag : 0, sentAt };
}
