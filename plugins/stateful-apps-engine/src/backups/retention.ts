import { BackupManifest, groupBy, SERVICE_PREFIX } from '../common';
import { findKeyDrops, KeyDrop, keysOf } from './keyDrops';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** Limits the storage of an app whose keys come and go, such as a queue. */
const MAX_KEPT_DROPS = 10;

/** Consul is upgraded in steps, so the way back can be several versions old. */
const MAX_KEPT_VERSIONS = 5;

/** Which backups of an app are kept. A backup is kept if any rule keeps it. */
export interface RetentionPolicy {
  /** Keeps this many of the newest backups. */
  last: number;
  /** Keeps the newest backup of each of this many days (UTC). Days without a backup do not count. */
  daily: number;
  /** Keeps the newest backup of each of this many weeks, from Monday (UTC). */
  weekly: number;
  /** Keeps safety backups for this many days. */
  safetyDays: number;
}

/** The rules that backups and scheduled snapshots share. */
export type RetentionTiers = Omit<RetentionPolicy, 'safetyDays'>;

/**
 * The backups that the policy does not keep, newest first.
 *
 * The policy applies to each series separately, so a backup only displaces
 * backups of the same data. A series has one StatefulSet UID, one set of
 * owners and one `afterLossAt`. Manual backups, uploads, safety backups, backups taken without
 * a quorum, backups without any key and those of each service token form series of their own.
 * The backups on both sides of a sharp drop in keys are kept beyond the policy,
 * and so are the last backup before a change of Consul's version, and the last of a healthy app.
 *
 * @param backups - The verified backups of one app name.
 * @param now - Milliseconds since the epoch.
 */
export function expiredBackups(
  backups: readonly BackupManifest[],
  policy: RetentionPolicy,
  now: number,
): BackupManifest[] {
  // A backup dated in the future, by a wrong clock, would displace every new one.
  const newestFirst = backups
    .filter(backup => timeOf(backup) <= now + HOUR_MS)
    .sort((a, b) => timeOf(b) - timeOf(a) || (a.id < b.id ? 1 : -1));
  const losses = new Set(backups.flatMap(each => each.afterLossAt ?? []));

  const kept = new Set<BackupManifest | undefined>([
    ...keepDrops(newestFirst),
    ...groupBy(newestFirst, it => it.setUid).map(newestOfHealthyApp),
    ...groupBy(newestFirst, it => serviceOf(it) ?? '').flatMap(keepDrops),
    ...groupBy(newestFirst, it => it.setUid).flatMap(keepBeforeUpgrades),
  ]);
  for (const series of groupBy(newestFirst, seriesKey)) {
    const keptByPolicy =
      series[0].trigger === 'safety'
        ? keepSafety(series, newestFirst, now - policy.safetyDays * DAY_MS)
        : keepTiers(series, policy, timeOf);
    for (const backup of keptByPolicy) kept.add(backup);
    // The last state before a loss stays, because the restore may have used another backup.
    for (const lostAt of losses) {
      kept.add(series.find(backup => timeOf(backup) < Date.parse(lostAt)));
    }
  }
  return newestFirst.filter(backup => !kept.has(backup));
}

function newestOfHealthyApp(newestFirst: BackupManifest[]) {
  return newestFirst.find(
    it => kindOf(it) === 'regular' && !it.isOfUnhealthyApp,
  );
}

/** The backup after a drop stays too: without it, later writes could hide the drop. */
function keepDrops(newestFirst: BackupManifest[]): BackupManifest[] {
  const drops = findKeyDrops(newestFirst);
  const lost = ({ peak, after }: KeyDrop) => keysOf(peak) - keysOf(after);
  const largest = [...drops].sort((a, b) => lost(b) - lost(a)).slice(0, 1);
  return [...drops.slice(0, MAX_KEPT_DROPS), ...largest].flatMap(
    ({ peak, before, after }) => [peak, before, after],
  );
}

/** An older Consul cannot restore a newer one's backup, so this is the way back from an upgrade. */
function keepBeforeUpgrades(newestFirst: BackupManifest[]): BackupManifest[] {
  const versionOf = ({ consul }: BackupManifest) => consul.version ?? '';
  // Neither an upload nor a server without a quorum has the cluster's last writes.
  const taken = newestFirst.filter(
    it => versionOf(it) && !['upload', 'quorum-lost'].includes(it.trigger),
  );
  const beforeChange = taken.filter(
    (it, i) => i > 0 && versionOf(it) !== versionOf(taken[i - 1]),
  );
  // Servers of two versions can take turns as the leader, so each version counts once.
  return groupBy(beforeChange, versionOf)
    .slice(0, MAX_KEPT_VERSIONS)
    .map(([newest]) => newest);
}

/** The items of a series, newest first, that a rule of the policy keeps. */
export function keepTiers<T>(
  series: T[],
  policy: RetentionTiers,
  takenAt: (item: T) => number,
): T[] {
  const newestPer = (period: (time: number) => number) =>
    groupBy(series, it => period(takenAt(it))).map(([newest]) => newest);
  return [
    ...series.slice(0, Math.max(1, policy.last)),
    ...newestPer(dayOf).slice(0, policy.daily),
    ...newestPer(weekOf).slice(0, policy.weekly),
  ];
}

/** An old safety backup stays until a regular backup of the same source follows it. */
function keepSafety(
  series: BackupManifest[],
  all: BackupManifest[],
  since: number,
): BackupManifest[] {
  const [newest] = series;
  const isSuperseded = all.some(
    other =>
      kindOf(other) === 'regular' &&
      !other.afterLossAt &&
      !serviceOf(other) &&
      sourceKey(other) === sourceKey(newest) &&
      timeOf(other) > timeOf(newest),
  );
  return series.filter(
    backup => timeOf(backup) >= since || (backup === newest && !isSuperseded),
  );
}

function seriesKey(backup: BackupManifest): string {
  return JSON.stringify([
    sourceKey(backup),
    backup.afterLossAt,
    kindOf(backup),
    backup.trigger === 'manual',
    serviceOf(backup),
  ]);
}

function serviceOf({ createdBy }: BackupManifest): string | undefined {
  return createdBy?.startsWith(SERVICE_PREFIX) ? createdBy : undefined;
}

function sourceKey({ setUid, owners }: BackupManifest): string {
  return JSON.stringify([setUid, [...owners].sort()]);
}

function kindOf({ trigger, counts }: BackupManifest): string {
  if (['safety', 'upload', 'quorum-lost'].includes(trigger)) return trigger;
  // Covers a cluster that came back empty while no backend was watching it.
  return counts && !counts.keys ? 'empty' : 'regular';
}

/** An upload ages from its arrival, or an old snapshot would expire at once. */
function timeOf(backup: BackupManifest): number {
  return Date.parse(backup.uploadedAt ?? backup.createdAt);
}

function dayOf(time: number): number {
  return Math.floor(time / DAY_MS);
}

function weekOf(time: number): number {
  // The epoch was a Thursday.
  return Math.floor((dayOf(time) + 3) / 7);
}
