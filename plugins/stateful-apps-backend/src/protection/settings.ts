import { Config } from '@backstage/config';
import { JsonValue } from '@backstage/types';
import {
  ANNOTATION_BACKUP_SCHEDULE,
  AppRef,
  LOSS_KINDS,
  LossKind,
} from '@stateful-apps/backstage-plugin-common';
import {
  BackupSchedule,
  matchesNamespace,
  namespaceEntryType,
  parseDuration,
  splitNames,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  describeNearMiss,
  readNamespacesByCluster,
  withConfigProblems,
} from '../lib/config';
import { parseSchedule } from '../lib/schedule';

const PATH = 'statefulApps.backups';

const DEFAULT_SCHEDULE = '6h';
/** Snapshots have no default schedule, but an invalid one shows that some are wanted. */
const SNAPSHOT_FALLBACK = '24h';

/** A schedule, and where it is set. */
export interface Schedule {
  text: string;
  source: 'annotation' | 'config';
  parsed: BackupSchedule;
  /** Why `text` is invalid, if `parsed` is the default that runs in its place. */
  error?: string;
}

/** `statefulApps.backups`, without the settings of the store. */
export interface BackupSettings {
  /** Why backups are disabled for every app. */
  disabled?: string;
  /** Namespaces by cluster. */
  clusters: ReadonlyMap<string, readonly string[]>;
  schedule?: Schedule;
  /** `rehearsal.unattended`, which a Consul with ACLs or client certificates requires. */
  allowsRehearsals?: boolean;
  /** Replaces the schedule of restore tests for Consul. Set only with `allowsRehearsals`. */
  rehearsalSchedule?: Schedule;
  /** Settings that have no effect, each with its fix. */
  warnings: string[];
}

export function readBackupSettings(config: Config): BackupSettings {
  if (config.getOptionalBoolean(`${PATH}.enabled`) !== true) {
    return disabled(
      withConfigProblems(
        config,
        `${PATH}.enabled`,
        `Backups are disabled. Set ${PATH}.enabled to true, and configure ${PATH}.keys and ${PATH}.clusters. See dist-packages/docs/backup-restore.md#set-up-backups.`,
      ),
    );
  }
  if (config.getOptionalBoolean('permission.enabled') !== true) {
    return disabled(
      'Backups are disabled, because every signed-in user could download and restore them. Set permission.enabled to true.',
    );
  }
  const clusters = readNamespacesByCluster(
    config.getConfigArray(`${PATH}.clusters`),
  );
  const rehearsal = readSchedule(config, `${PATH}.rehearsal.schedule`);
  const isUnattended = config.getOptionalBoolean(
    `${PATH}.rehearsal.unattended`,
  );
  const warnings: string[] = [];
  if (rehearsal?.parsed.type === 'invalid') {
    warnings.push(
      `${PATH}.rehearsal.schedule is invalid. ${rehearsal.parsed.error} It has no effect.`,
    );
  } else if (isActive(rehearsal) && !isUnattended) {
    warnings.push(
      `${PATH}.rehearsal.schedule has no effect. Its tests use the repair credential without a user's approval; set ${PATH}.rehearsal.unattended to true to allow that.`,
    );
  }
  return {
    clusters,
    schedule:
      readSchedule(config, `${PATH}.schedule`) ??
      toSchedule(DEFAULT_SCHEDULE, 'config'),
    allowsRehearsals: isUnattended,
    rehearsalSchedule:
      isUnattended && rehearsal?.parsed.type !== 'invalid'
        ? rehearsal
        : undefined,
    warnings,
  };
}

function disabled(reason: string): BackupSettings {
  return { disabled: reason, clusters: new Map(), warnings: [] };
}

export function readSchedule(
  config: Config,
  key: string,
): Schedule | undefined {
  const value = config.getOptional(key);
  if (value === undefined || value === null) return undefined;
  return toSchedule(textOf(value) ?? JSON.stringify(value), 'config');
}

/** The losses in a list or a text, in any case, also as plurals. */
export function parseLosses(value: JsonValue | undefined): {
  losses: LossKind[];
  isValid: boolean;
} {
  const names = splitNames([value].flat().join().toLowerCase()).map(it =>
    it.replace(/s$/, ''),
  );
  const losses = LOSS_KINDS.filter(it => names.includes(it));
  const isValid = losses.length > 0 && losses.length === new Set(names).size;
  return { losses, isValid };
}

/** @throws if it names an unknown loss. */
export function readMustSurvive(config: Config): LossKind[] | undefined {
  const key = 'statefulApps.protection.mustSurvive';
  const value = config.getOptional(key);
  if (value === undefined) return undefined;
  const { losses, isValid } = parseLosses(value);
  if (isValid) return losses;
  throw new Error(
    `${key} is ${JSON.stringify(value)}. Use one or more of ${LOSS_KINDS.join(', ')}.`,
  );
}

export function readCount(
  config: Config,
  key: string,
  minimum: number,
): number | undefined {
  const value = config.getOptionalNumber(key);
  if (value !== undefined && !(Number.isInteger(value) && value >= minimum)) {
    throw new Error(
      `${key} is ${value}. Use a whole number of at least ${minimum}.`,
    );
  }
  return value;
}

/** Returns `policy`, unless the config has another rule. A mistyped rule would silently delete what it was meant to keep. */
export function requireRules<T extends object>(
  config: Config,
  key: string,
  policy: T,
): T {
  const rules = Object.keys(policy);
  const unknown = config
    .getOptionalConfig(key)
    ?.keys()
    .find(name => !rules.includes(name));
  if (!unknown) return policy;
  throw new Error(
    `${key}.${unknown} is not a retention rule. Use ${rules.slice(0, -1).join(', ')} or ${rules.at(-1)}.`,
  );
}

/** The keys of Backstage's task schedules. Only `frequency` has an effect here. */
const TASK_KEYS = ['frequency', 'timeout', 'initialDelay', 'scope'];

/**
 * Also accepts what Backstage's scheduler does: `{ hours: 6 }` and
 * `{ cron: '…' }`, alone or as `frequency`. `undefined` for any other shape.
 */
function textOf(value: JsonValue | undefined): string | undefined {
  if (value === undefined || value === null || Array.isArray(value))
    return undefined;
  if (typeof value !== 'object') return String(value);
  const entries = Object.entries(value);
  if ('frequency' in value) {
    const isTask = entries.every(([name]) => TASK_KEYS.includes(name));
    return (isTask && textOf(value.frequency)) || undefined;
  }
  if (entries.length === 1 && typeof value.cron === 'string') return value.cron;
  if (entries.length === 1 && value.trigger === 'manual') return 'off';
  const ms = parseDuration(value);
  if (ms === undefined) return undefined;
  const text = entries.map(([unit, amount]) => `${amount} ${unit}`).join(' ');
  return parseDuration(text) === ms ? text : `${ms / 60_000} minutes`;
}

/** The problems of all schedules in the config, for the log and the setup check. */
export function scheduleWarnings(
  { schedule, warnings = [] }: { schedule?: Schedule; warnings?: string[] },
  section: 'backups' | 'snapshots' = 'backups',
): string[] {
  if (schedule?.parsed.type !== 'invalid') return warnings;
  const { error } = schedule.parsed;
  return [
    ...warnings,
    `statefulApps.${section}.schedule is invalid, so a default runs, and nothing expires. ${error}`,
  ];
}

function toSchedule(
  input: string,
  source: Schedule['source'],
): Schedule | undefined {
  const text = input.trim();
  if (!text) return undefined;
  return { text: text.slice(0, 200), source, parsed: parseSchedule(text) };
}

/** The annotation overrides the config. A mistake in either never stops the schedule. */
export function scheduleOf(
  settings: Pick<BackupSettings, 'schedule'>,
  set: StatefulSetFacts,
): Schedule | undefined {
  const annotation = set.annotations[ANNOTATION_BACKUP_SCHEDULE] ?? '';
  const written = toSchedule(annotation, 'annotation') ?? settings.schedule;
  if (written?.parsed.type !== 'invalid') return written;
  const parsed = isActive(settings.schedule)
    ? settings.schedule.parsed
    : parseSchedule(
        set.app.kind === 'consul' ? DEFAULT_SCHEDULE : SNAPSHOT_FALLBACK,
      );
  return { ...written, parsed, error: written.parsed.error };
}

export function isActive(schedule: Schedule | undefined): schedule is Schedule {
  return (
    schedule?.parsed.type === 'interval' || schedule?.parsed.type === 'cron'
  );
}

/** Why an app is not backed up, or `undefined` if it is. */
export function whyDisabled(
  { disabled: reason, clusters }: BackupSettings,
  ref: AppRef,
  set?: StatefulSetFacts,
): string | undefined {
  if (reason !== undefined) return reason;
  const { cluster, namespace } = ref;
  if (!matchesNamespace(clusters.get(cluster) ?? [], namespace)) {
    return `Backups are disabled in namespace ${namespace} of cluster ${cluster}. Add it to ${PATH}.clusters.${describeNearMiss(clusters, ref)}`;
  }
  return set && set.app.kind !== 'consul'
    ? 'Only Consul servers can be backed up.'
    : undefined;
}

/** Which apps a config with a mistake was meant to back up. If even that is unreadable, every Consul. */
export function readIntendedBackups(
  config: Config,
): (ref: AppRef, set: StatefulSetFacts) => boolean {
  try {
    const settings = readBackupSettings(config);
    if (settings.disabled) return () => true;
    const isClear = [...settings.clusters.values()].every(
      list =>
        list.length > 0 &&
        list.every(it => namespaceEntryType(it) !== 'invalid'),
    );
    return (ref, set) =>
      isActive(scheduleOf(settings, set)) &&
      !(isClear && whyDisabled(settings, ref, set));
  } catch {
    return () => true;
  }
}
