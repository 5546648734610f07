import { AppRef, formatAppName, groupBy, listFirst } from '../common';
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

/** How the problems of one app in a digest have ended. */
export interface DigestEnd {
  /** Absent in the alerts of earlier releases. */
  ref?: AppRef;
  wasLost: boolean;
  isDeleted: boolean;
  /** The time of the data, if a restore ended the loss. */
  restoredTo?: string;
}

/** Replaces a digest once all its problems have ended. A deletion ends no loss. */
export function endOfDigest(apps: readonly DigestEnd[]): Notice {
  const nameOf = ({ ref }: DigestEnd) => (ref ? formatAppName(ref) : 'an app');
  const line = (label: string, some: DigestEnd[], describe = nameOf) =>
    some.length > 0 && `${label}: ${listFirst(some.map(describe).sort())}.`;
  const lost = apps.filter(it => it.wasLost && !it.restoredTo);
  const restored = apps.filter(it => it.restoredTo);
  const abandoned = lost.filter(it => it.isDeleted);
  const others = apps.filter(it => !it.wasLost);
  const description = [
    line('Deleted with an open data loss', abandoned),
    line(
      'Lost data',
      lost.filter(it => !it.isDeleted),
    ),
    line('Restored', restored, it => `${nameOf(it)} to ${it.restoredTo}`),
    line(
      'Deleted',
      others.filter(it => it.isDeleted),
    ),
    line(
      'No longer affected',
      others.filter(it => !it.isDeleted),
    ),
    'Other alerts stay open. A problem that has changed has its own notification.',
  ]
    .filter(Boolean)
    .join(' ');
  if (abandoned.length > 0) {
    const subject =
      abandoned.length === 1
        ? `${nameOf(abandoned[0])} was`
        : `${abandoned.length} apps were`;
    const title = `${subject} deleted with an open data loss`;
    return { title, description, severity: 'high' };
  }
  const title = `The reported problems have ended for ${apps.length === 1 ? nameOf(apps[0]) : `${apps.length} apps`}`;
  if (lost.length + restored.length === 0)
    return { title, description, severity: 'low' };
  return {
    title: `${title}, ${lost.length > 0 ? 'but data was lost' : 'after a restore'}`,
    description,
    severity: 'normal',
  };
}
