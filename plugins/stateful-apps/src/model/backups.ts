import {
  BackupDiff,
  BackupsView,
  BackupRun,
  BackupView,
  RestoreRequest,
} from '@stateful-apps/backstage-plugin-common';
import { isAgeUnknown } from '@stateful-apps/backstage-plugin-common/internal';
import { repairQuery } from '../api/repairQuery';
import { Translate } from '../translations/Translate';

/** The keys travel in the page's URL and the plan's, and proxies commonly refuse more than 8 KiB. */
const MAX_QUERY_LENGTH = 4_000;
/** The backend's limit. */
const MAX_KEYS = 100;

/** The longest time without a successful backup, from the first attempt until now. */
export function longestGapMs(runs: BackupRun[], now: number): number {
  const starts = runs.map(({ startedAt }) => Date.parse(startedAt));
  const successes = starts.filter((_, at) => runs[at].state === 'succeeded');
  const times = [Math.min(...starts, now), ...successes, now].sort(
    (a, b) => a - b,
  );
  return Math.max(...times.slice(1).map((time, at) => time - times[at]));
}

/** What a user must know about a backup before restoring it. */
export function cautionsOf(
  backup: BackupView,
  all: BackupView[],
  t: Translate,
): string[] {
  return [
    backup.isForeign && t('backups.table.foreign'),
    backup.afterLossAt && t('backups.table.afterLoss'),
    backup.trigger === 'quorum-lost' && t('backups.table.withoutLeader'),
    isAgeUnknown(backup) && t('backups.table.ageUnknown'),
    all.some(it => it.beforeDrop?.id === backup.id) &&
      t('backups.table.beforeDrop'),
  ].flatMap(it => it || []);
}

/** Whether one restore can name all of these keys. */
export function fitsOneRestore(request: RestoreRequest): boolean {
  return (
    (request.keys?.length ?? 0) <= MAX_KEYS &&
    repairQuery(request).toString().length <= MAX_QUERY_LENGTH
  );
}

/** The longest prefix of all keys, in whole code points. */
export function commonPrefix([first = '', ...others]: string[]): string {
  let prefix = '';
  for (const character of first) {
    const longer = prefix + character;
    if (!others.every(key => key.startsWith(longer))) break;
    prefix = longer;
  }
  return prefix;
}

/** A comparison names keys, so the backend refuses it to a user who may neither restore nor download. */
export function mayCompare({ denied }: BackupsView): boolean {
  return denied.restore === undefined || denied.download === undefined;
}

/**
 * Narrows a comparison to some keys.
 *
 * @returns `undefined` if the list was cut and lacks one of the keys, whose change is then unknown.
 */
export function narrowDiff(
  diff: BackupDiff,
  keys: string[],
): BackupDiff | undefined {
  const selected = new Set(keys);
  const items = diff.items.filter(({ key }) => selected.has(key));
  const unchanged = selected.size - items.length;
  if (diff.isTruncated && unchanged > 0) return undefined;
  const totals = { added: 0, changed: 0, removed: 0, unchanged };
  for (const { change } of items) totals[change] += 1;
  return { ...diff, items, totals, isTruncated: false };
}

/** Whether a comparison has no key on either side. Its totals leave out a locked key that only the cluster has. */
export function hasNoKeys({ totals, changes }: BackupDiff): boolean {
  return (
    Object.values(totals).every(count => count === 0) &&
    !changes?.warnings.some(it => it.code === 'held-keys')
  );
}

/** A Base64 value as text, or `undefined` if it is not UTF-8. */
export function decodeValue(
  base64: string,
  isTruncated = false,
): string | undefined {
  try {
    const bytes = Uint8Array.from(atob(base64), byte => byte.charCodeAt(0));
    // A truncated value can end in the middle of a character.
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(
      bytes,
      { stream: isTruncated },
    );
  } catch {
    return undefined;
  }
}

/**
 * The backup to try after a backup was refused. Backups of an emptied cluster or
 * of another owner, and those that a test found damaged, are no substitute.
 */
export function previousBackup(
  newestFirst: BackupView[],
  refused: Pick<BackupView, 'createdAt' | 'afterLossAt'>,
): BackupView | undefined {
  // By time, because the list omits a backup that was found to be corrupt.
  return newestFirst
    .filter(
      ({ createdAt }) => Date.parse(createdAt) < Date.parse(refused.createdAt),
    )
    .find(
      ({ afterLossAt, isForeign, rehearsal }) =>
        (!afterLossAt || afterLossAt === refused.afterLossAt) &&
        !isForeign &&
        rehearsal?.code !== 'Damaged',
    );
}
