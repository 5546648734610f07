import { readSchedulerServiceTaskScheduleDefinitionFromConfig } from '@backstage/backend-plugin-api';
import { Config, ConfigReader } from '@backstage/config';
import { JsonObject } from '@backstage/types';
import { AppOptions } from '@stateful-apps/backstage-plugin-common';
import {
  DEFAULT_LOSSES,
  defaultsFor,
  FaultBoundary,
  Feature,
  findConfigProblems,
  findMisplacedKeys,
  parseAccessRules,
  readDefaultImages,
  requireNamespaceList,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  readMaxSnapshotBytes,
  readRetention,
} from '../consulBackups/repository/createBackupStorage';
import { Keyring } from '../consulBackups/repository/Keyring';
import {
  parseLosses,
  readBackupSettings,
  readMustSurvive,
} from '../protection/settings';
import { readTestSettings } from '../protection/restoreTests/settings';
import { readSnapshotRetention } from '../protection/snapshotSettings';
import { readBackupStore } from '../consulBackups/stores/readBackupStore';
import { readAllowedImages, readCreateSettings } from '../create/settings';
import { readDuration } from '../lib/durationSettings';
import { readRepairSettings } from '../lib/repairSettings';
import { readNotificationSettings } from '../notifications/createNotifications';
import { readNamespaces } from '../watch/DefaultFleetWatcher';
import { readWatchScope } from '../watch/watchScope';

interface Section {
  feature: Feature;
  /** Throws if the feature's settings are invalid. */
  read(config: Config, hasCustomStore: boolean): unknown;
  /** Settings whose default allows or deletes more, so that a misspelt or misplaced key must not be ignored. */
  limits?: RegExp;
  /** Replaces `limits` for misplaced keys. */
  misplaced?: RegExp;
  /** Replaces parts of `statefulApps` after a failure. It allows and deletes nothing. */
  closed(settings: JsonObject): JsonObject;
}

const CENTURY_DAYS = 36_500;

function requireNamespaces(config: Config, section: string): void {
  const key = `statefulApps.${section}.clusters`;
  for (const [index, entry] of (
    config.getOptionalConfigArray(key) ?? []
  ).entries())
    requireNamespaceList(
      entry.get('namespaces'),
      `${key}[${index}].namespaces`,
    );
}

/** The config loader drops a key whose variable is unset, which leaves its parent empty. */
function requireContent(config: Config, section: string): void {
  if (config.getOptionalConfig(`statefulApps.${section}`)?.keys().length === 0)
    throw new Error(
      `statefulApps.${section} is empty. If a value comes from an environment variable, set the variable. Otherwise remove the section.`,
    );
}

const SECTIONS: readonly Section[] = [
  {
    feature: 'access',
    read(config) {
      if (
        parseAccessRules(config.getOptional('statefulApps.access'))
          ?.isUnreadable
      )
        throw new Error(
          'statefulApps.access must have the form { adminGroups: [group:<namespace>/<name>] }, or the value policy.',
        );
    },
    limits: /^access(\.adminGroups|\.services)?$/,
    // A misspelt key voids its rule, but a key that has left its rule widens it.
    misplaced: /^access/,
    closed: () => ({ access: false }),
  },
  {
    feature: 'ownership',
    read(config) {
      config.getOptionalBoolean('statefulApps.ownership.includeChildGroups');
      config.getOptionalBoolean('statefulApps.ownership.fromKubernetesId');
    },
    // It outranks the owners that labels give.
    limits: /^ownership\.namespaces$/,
    closed: ({ ownership }) => ({
      ownership: { gracePeriod: (ownership as JsonObject)?.gracePeriod },
    }),
  },
  {
    feature: 'entity-links',
    read: config => readDuration(config, 'ownership.gracePeriod'),
    limits: /^ownership(\.gracePeriod)?$/,
    closed: ({ ownership }) => ({
      ownership: { ...(ownership as JsonObject), gracePeriod: undefined },
    }),
  },
  {
    feature: 'create',
    read(config) {
      readAllowedImages(config);
      readDefaultImages(config);
      const { off, defaults } = readCreateSettings(config);
      if (off) return;
      requireNamespaces(config, 'create');
      for (const kind of ['consul', 'nginx'])
        defaultsFor({ kind } as AppOptions, defaults);
    },
    limits: /^create(\.enabled|\.clusters|\.allowed.*)?$/,
    closed: () => ({ create: { allowedImages: [] } }),
  },
  {
    feature: 'repair',
    read(config) {
      if (!readRepairSettings(config, { isDatabaseTemporary: false }).off)
        requireNamespaces(config, 'repair');
    },
    limits: /^repair\.recoveryChecks$/,
    closed: () => ({ repair: {} }),
  },
  {
    feature: 'backup',
    async read(config, hasCustomStore) {
      if (readBackupSettings(config).disabled) return;
      requireNamespaces(config, 'backups');
      await Keyring.fromConfig(config);
      if (hasCustomStore) return;
      requireContent(config, 'backups.store');
      readBackupStore(config);
    },
    limits: /^backups(\.enabled|\.store(?!\.copyLocation).*)?$/,
    closed: () => ({ backups: {} }),
  },
  {
    feature: 'backup-size',
    read: readMaxSnapshotBytes,
    closed: ({ backups }) => ({
      backups: { ...(backups as JsonObject), maxSnapshotMiB: undefined },
    }),
  },
  {
    feature: 'protection',
    read: readMustSurvive,
    closed: ({ protection }) => ({
      protection: {
        mustSurvive: [
          ...DEFAULT_LOSSES,
          ...parseLosses((protection as JsonObject)?.mustSurvive).losses,
        ],
      },
    }),
  },
  {
    feature: 'backup-retention',
    read(config) {
      requireContent(config, 'backups.retention');
      readRetention(config);
    },
    limits: /^backups\.retention/,
    closed: ({ backups }) => ({
      backups: {
        ...(backups as JsonObject),
        retention: { last: Number.MAX_SAFE_INTEGER, safetyDays: CENTURY_DAYS },
      },
    }),
  },
  {
    feature: 'snapshot-retention',
    read(config) {
      requireContent(config, 'snapshots.retention');
      readSnapshotRetention(config);
    },
    limits: /^snapshots\.retention/,
    closed: ({ snapshots }) => ({
      snapshots: {
        ...(snapshots as JsonObject),
        retention: { last: Number.MAX_SAFE_INTEGER },
      },
    }),
  },
  {
    feature: 'snapshots',
    read: config => config.getOptionalBoolean('statefulApps.snapshots.enabled'),
    closed: ({ snapshots }) => ({
      snapshots: { ...(snapshots as JsonObject), enabled: false },
    }),
  },
  {
    feature: 'restore-tests',
    read: readTestSettings,
    limits: /^restoreTests\.(maxGiB|priorityClassName|schedule)$/,
    closed: () => ({ restoreTests: {} }),
  },
  {
    feature: 'history-retention',
    read(config) {
      requireContent(config, 'history');
      readDuration(config, 'history.retention');
    },
    limits: /^history/,
    closed: () => ({ history: { retention: { days: CENTURY_DAYS } } }),
  },
  {
    feature: 'notifications',
    read: readNotificationSettings,
    closed({ notifications }) {
      const { enabled } = (notifications ?? {}) as JsonObject;
      return {
        notifications: { enabled: !/^(false|no?|off|0)$/i.test(`${enabled}`) },
      };
    },
  },
  {
    // The catalog module contains its own faults, but has no page or metric to report them.
    feature: 'catalog',
    read(config) {
      config
        .getOptionalConfig('catalog.providers.statefulAppsTemplates')
        ?.getStringArray('names');
      const schedule = config.getOptionalConfig(
        'catalog.providers.statefulApps.schedule',
      );
      if (schedule)
        readSchedulerServiceTaskScheduleDefinitionFromConfig(schedule);
    },
    closed: () => ({}),
  },
];

/**
 * Reads each feature's settings once, and returns a config in which the invalid
 * features are disabled. Throws if it is unknown what may be watched.
 */
export async function safeConfig(
  given: Config,
  boundary: FaultBoundary,
  hasCustomStore = false,
): Promise<Config> {
  const data = given.getOptional();
  const misspelt = findConfigProblems(data).filter(it => it.isMisspelt);
  const moved = findMisplacedKeys(data);
  // A guess must never stop viewing or taking backups.
  const surelyMoved = moved.filter(it => !it.isGuess);
  const requireNone = (problems: typeof misspelt, limits?: RegExp): void => {
    const found = problems.find(it =>
      limits?.test(it.setting.replace('statefulApps.', '')),
    );
    if (found) throw new Error(found.message);
  };
  let config = given;
  for (const { feature, read, limits, misplaced, closed } of SECTIONS) {
    try {
      requireNone(misspelt, limits);
      requireNone(
        feature === 'backup' ? surelyMoved : moved,
        misplaced ?? limits,
      );
      await read(config, hasCustomStore);
    } catch (error) {
      boundary.report(feature, error);
      const settings =
        config.getOptionalConfig('statefulApps')?.get<JsonObject>() ?? {};
      config = new ConfigReader(
        {
          ...config.get<JsonObject>(),
          statefulApps: { ...settings, ...closed(settings) },
        },
        'app-config',
      );
    }
  }
  requireNone([...misspelt, ...surelyMoved], /^(watch|statefulApps$)/);
  readWatchScope(given);
  readNamespaces(given);
  return config;
}
