import {
  AppSummary,
  decodeIdentityStates,
  HEALTH_STATES,
  HealthState,
  parseAppId,
  PROTECTION_STATES,
  Protection,
  ProtectionState,
  RestoreTestState,
  Survival,
} from '../model';

/** The columns that the fleet can be sorted by. @public */
export const APP_SORT_KEYS = [
  'state',
  'name',
  'cluster',
  'namespace',
  'kind',
  'replicas',
  'canLose',
  'storage',
  'usage',
  'backup',
  'changed',
  'protection',
] as const;

/** A column that the fleet can be sorted by. @public */
export type AppSortKey = (typeof APP_SORT_KEYS)[number];

/** One hour more than a day, so that a daily backup stays recent until the next one has finished. */
export const RECENT_BACKUP_MS = 25 * 3_600_000;

const LEAST_DURABLE_FIRST: readonly Survival[] = [
  'dies-with-container',
  'dies-with-pod',
  'unknown',
  'dies-with-node',
  'survives-pod',
  'not-data',
];

/**
 * Whether a volume with data is lost with its container, pod or node, or its
 * durability is unknown.
 */
export function isDataAtRisk({ storage }: AppSummary): boolean {
  return storage !== 'survives-pod' && storage !== 'not-data';
}

/**
 * Whether an app holds data and is not known to have a recent backup: it has
 * none from the last 25 hours, or its latest backup failed or is overdue. Apps
 * that this plugin does not back up match too, because their backups are unknown.
 */
export function hasNoRecentBackup(row: AppSummary, nowMs: number): boolean {
  const { kind, storage, backup } = row;
  if (kind !== 'consul' && storage === 'not-data') return false;
  if (
    row.hasBackupTool ||
    nowMs - Date.parse(row.snapshotAt ?? '') <= RECENT_BACKUP_MS
  )
    return false;
  if (backup?.state !== 'ok' || !backup.lastAt) return true;
  return nowMs - Date.parse(backup.lastAt) > RECENT_BACKUP_MS;
}

/** The status that the pages show. Their Healthy says more than the state `healthy`, so exports use this. */
export function shownStatus({
  state,
  checked,
  isFilling,
  identities,
}: AppSummary): HealthState | 'stopped' | 'filling-up' | 'pods-ready' {
  if (state !== 'healthy') return state;
  if (identities === '') return 'stopped';
  if (isFilling) return 'filling-up';
  return checked === 'pods' ? 'pods-ready' : state;
}

/** An app's protection state, which is `unknown` until it is assessed. */
export function protectionStateOf({ protection }: AppSummary): ProtectionState {
  return protection?.state ?? 'unknown';
}

/** The state of an app's restore tests. Data without a copy to test was never tested. `undefined` without data. */
export function restoreTestStateOf(
  protection: Protection | undefined,
): RestoreTestState | undefined {
  if (protection?.state === 'no-data') return undefined;
  return protection?.test?.state ?? 'never';
}

/** Whether an app's data is not protected, or no test has read its copy. */
export function isUnproven({ protection }: AppSummary): boolean {
  const test = restoreTestStateOf(protection);
  if (test === undefined) return false;
  const isRead = test === 'passed' || test === 'readable';
  return !isRead || protection?.state !== 'protected';
}

/** Among the healthy apps, those that are filling up come first, then those whose protection fails, and stopped ones last. */
function stateRank(row: AppSummary): number {
  const { state, isFilling, identities, protection } = row;
  const rank = HEALTH_STATES.length - HEALTH_STATES.indexOf(state);
  if (isFilling) return rank - 0.5;
  if (state === 'healthy' && protection?.state === 'failing')
    return rank - 0.25;
  return state === 'healthy' && identities === '' ? rank + 0.5 : rank;
}

/**
 * The value that a column sorts by. Ascending order puts first what needs
 * attention: the worst state, the lowest or unknown failure tolerance, the least
 * durable storage, the fullest volume, a missing or the oldest backup, the
 * latest change, and failing protection.
 */
export function appSortValue(
  row: AppSummary,
  sort: AppSortKey,
): string | number {
  switch (sort) {
    case 'state':
      return stateRank(row);
    case 'kind':
      return row.kind;
    case 'replicas':
      return decodeIdentityStates(row.identities).length;
    case 'canLose':
      return row.canLose ?? -1;
    case 'storage':
      return LEAST_DURABLE_FIRST.indexOf(row.storage);
    case 'usage':
      return -(row.usedPercent ?? -1);
    case 'backup':
      return row.backup?.lastAt ? Date.parse(row.backup.lastAt) : 0;
    case 'protection':
      return PROTECTION_STATES.indexOf(protectionStateOf(row));
    case 'changed':
      return row.changedAt ? -Date.parse(row.changedAt) : 0;
    default:
      return parseAppId(row.id)[sort];
  }
}

/**
 * The order of `GET /apps`. Ties are sorted by name, namespace and cluster,
 * always ascending.
 */
export function compareApps(
  sort: AppSortKey = 'state',
  order: 'asc' | 'desc' = 'asc',
): (a: AppSummary, b: AppSummary) => number {
  const direction = order === 'asc' ? 1 : -1;
  return (a, b) => {
    const by = (key: AppSortKey) => {
      const [left, right] = [appSortValue(a, key), appSortValue(b, key)];
      return Number(left > right) - Number(left < right);
    };
    return (
      direction * by(sort) || by('name') || by('namespace') || by('cluster')
    );
  };
}
