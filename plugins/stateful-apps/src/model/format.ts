import { ClaimView } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';

/**
 * A duration in its largest unit: `40 s`, `3 h`. Clock skew can make a duration
 * negative, which shows as `0 s`.
 */
export function formatAge(milliseconds: number, t: Translate): string {
  const seconds = Math.max(0, Math.floor(milliseconds / 1_000));
  if (seconds < 60) return t('age.seconds', { value: String(seconds) });
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return t('age.minutes', { value: String(minutes) });
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return t('age.hours', { value: String(hours) });
  return t('age.days', { value: String(Math.floor(hours / 24)) });
}

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** A size in its largest binary unit, with at most one decimal: `1.5 GiB`. */
export function formatBytes(bytes: number): string {
  let value = bytes;
  let unit = 0;
  while (value >= 1024 && unit < UNITS.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${Number(value.toFixed(1))} ${UNITS[unit]}`;
}

const DAY_MS = 86_400_000;

/** Counts calendar days in the browser's zone, in which a day may have 23 or 25 hours. */
const dayNumber = (date: Date) =>
  Date.UTC(date.getFullYear(), date.getMonth(), date.getDate()) / DAY_MS;

/**
 * A timestamp as people say it, in the browser's zone and language: `6:27 PM
 * today`, or `Jan 5, 3:00 AM`. Both forms can follow "at", "from" and "since".
 * Ask for seconds where the order of close events matters.
 */
export function formatTime(
  instant: string,
  { seconds = false, now = new Date() } = {},
): string {
  const date = new Date(instant);
  if (Number.isNaN(date.getTime())) return instant;
  const clock: Intl.DateTimeFormatOptions = {
    hour: 'numeric',
    minute: '2-digit',
    second: seconds ? '2-digit' : undefined,
  };
  const days = dayNumber(date) - dayNumber(now);
  if (Math.abs(days) <= 1) {
    const words = new Intl.RelativeTimeFormat(undefined, { numeric: 'auto' });
    return `${date.toLocaleTimeString(undefined, clock)} ${words.format(days, 'day')}`;
  }
  return date.toLocaleString(undefined, {
    ...clock,
    day: 'numeric',
    month: 'short',
    year: date.getFullYear() === now.getFullYear() ? undefined : 'numeric',
  });
}

/** A timestamp with its date, seconds and zone, for a tooltip. */
export function formatExactTime(instant: string): string {
  const date = new Date(instant);
  if (Number.isNaN(date.getTime())) return instant;
  return date.toLocaleString(undefined, {
    dateStyle: 'medium',
    timeStyle: 'long',
  });
}

/** The remaining time as `9:41`, or `0:00` once it has run out. */
export function formatCountdown(milliseconds: number): string {
  const seconds = Math.max(0, Math.ceil(milliseconds / 1_000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** The size of a PVC, with the requested size if that differs. */
export function claimSize(
  { requestedBytes, actualBytes }: ClaimView,
  t: Translate,
): string | undefined {
  const size = actualBytes ?? requestedBytes;
  if (size === undefined) return undefined;
  const actual = formatBytes(size);
  const requested = formatBytes(requestedBytes ?? size);
  return requested === actual
    ? actual
    : t('board.volumes.resizing', { requested, actual });
}
