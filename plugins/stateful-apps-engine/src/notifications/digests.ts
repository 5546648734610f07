import { groupBy } from '../common';
import { Notice } from './Finding';

/** Problems that keep coming hold back the first for at most this many further delays. */
const MAX_DELAYS = 4;
const SHOWN = 10;

/** An alert that has not been sent. All times are milliseconds since the epoch. */
export interface Waiting {
  /** When its finding has lasted long enough. */
  dueAt: number;
  /** Alerts with the same group can share a notification. They must have the same recipients. */
  group: string;
  /** How many alerts of a group are sent as one digest. */
  digestFrom: number;
  /** Until then, it is sent only with another alert of its group. */
  pausedUntil?: number;
}

/** The notifications to send now, each as its alerts. A digest waits while more are arriving. */
export function dueBatches<T extends Waiting>(
  waiting: T[],
  now: number,
  delayMs: number,
): T[][] {
  return groupBy(waiting, it => it.group).flatMap(group => {
    const holdMs = MAX_DELAYS * delayMs;
    const active = group.filter(
      it => now >= (it.pausedUntil ?? 0) && it.dueAt <= now + holdMs + delayMs,
    );
    const due = active.filter(it => it.dueAt <= now);
    if (active.length < group[0].digestFrom) return due.map(it => [it]);
    const isComplete =
      due.length === active.length || due.some(it => now >= it.dueAt + holdMs);
    return isComplete ? [group.filter(it => it.dueAt <= now)] : [];
  });
}

/** An owner's one notification about many problems. */
export function ownerDigest(notices: readonly Notice[]): Notice {
  const titles = notices.map(it => it.title).sort();
  const more =
    titles.length > SHOWN
      ? ` ${titles.length - SHOWN} more are on the fleet page.`
      : '';
  return {
    title: `Your apps have ${notices.length} problems`,
    description: `${titles.slice(0, SHOWN).join('. ')}.${more} For example: ${notices[0].description}`,
    severity: notices.some(it => it.severity === 'high') ? 'high' : 'normal',
  };
}

/** Replaces a digest once all its problems have ended. */
export function endOfDigest(wasDataLost: boolean): Notice {
  const title = 'The reported problems have ended';
  const description =
    "Each app's history shows whether it lost data. A problem that has changed has a later notification.";
  return wasDataLost
    ? { title: `${title}, but data was lost`, description, severity: 'normal' }
    : { title, description, severity: 'low' };
}
