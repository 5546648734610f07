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

/** A timestamp in local time, with the date unless it is today. */
export function formatTime(instant: string, now = new Date()): string {
  const date = new Date(instant);
  if (Number.isNaN(date.getTime())) return instant;
  const time = date.toLocaleTimeString();
  return date.toDateString() === now.toDateString()
    ? time
    : `${date.toLocaleDateString()} ${time}`;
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
