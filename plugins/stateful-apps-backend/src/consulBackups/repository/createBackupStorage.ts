import { LoggerService } from '@backstage/backend-plugin-api';
import { Config } from '@backstage/config';
import { AppRef, BackupManifest } from '@stateful-apps/backstage-plugin-common';
import { BackupStore } from '@stateful-apps/backstage-plugin-node';
import { RetentionPolicy } from '@stateful-apps/engine/backups';
import { Knex } from 'knex';
import { z } from 'zod';
import { Clock } from '../../lib/clock';
import { readCount, requireRules } from '../../protection/settings';
import { LocalBackupStore, readBackupStore } from '../stores/readBackupStore';
import { readCopyLocation, StoreLocation } from '../stores/readCopyLocation';
import { BackupRepository } from '../types';
import { BackupFiles } from './BackupFiles';
import { BackupIndex } from './BackupIndex';
import { DefaultBackupRepository } from './DefaultBackupRepository';
import { Keyring } from './Keyring';
import { SharedDirectoryCheck } from './SharedDirectoryCheck';
import { StoreMonitor } from './StoreMonitor';

const KEY = 'statefulApps.backups';

export interface BackupStorage {
  repository: BackupRepository;
  store: BackupStore;
  storeLocation: Omit<StoreLocation, 'warning'>;
  /** Set if no store is configured. `store` then serves only to restore earlier backups. */
  storeError?: string;
  /** Problems of the store that concern every app's backups. */
  storeWarnings(): Promise<string[]>;
  /** Why no backup in the store can be relied on. */
  fault(): Promise<string | undefined>;
  /** Whether a configured key opens a backup. */
  isReadable(backup: BackupManifest): boolean;
  lostBackups: StoreMonitor['lostBackups'];
  /** The largest snapshot that `save` accepts. */
  maxBytes: number;
  /** Problems of the store that put this app's backups at risk. */
  warnings(app: AppRef): Promise<string[]>;
  /** Call it every minute in every replica. It never throws. */
  maintain(): Promise<void>;
}

/**
 * Reads `keys`, `store`, `retention` and `maxSnapshotMiB`, and throws if one is
 * invalid. It does not access the store, so the backend starts without it.
 */
export async function createBackupStorage(options: {
  config: Config;
  knex: Knex;
  clock: Clock;
  logger: LoggerService;
  /** From the extension point. Replaces the configured store. */
  store?: BackupStore;
  isRetired?: (cluster: string) => boolean;
}): Promise<BackupStorage> {
  const { config, knex, clock, logger } = options;
  const keys = await Keyring.fromConfig(config);
  const { adoptBefore, ...retention } = readRetention(config);
  const maxBytes = readMaxSnapshotBytes(config);
  const { store, error: storeError } = options.store
    ? { store: options.store, error: undefined }
    : readBackupStore(config);
  const { warning, ...storeLocation } = readCopyLocation(config, store);
  if (storeError) logger.error(storeError);
  else if (warning) logger.warn(warning);

  const files = new BackupFiles(store, keys);
  const index = new BackupIndex(knex, clock);
  const sharing =
    store instanceof LocalBackupStore && !storeError
      ? new SharedDirectoryCheck(store, knex, clock)
      : undefined;
  const parts = { files, index, clock, logger };
  const monitor = new StoreMonitor({
    ...parts,
    store,
    keys,
    sharing,
    adoptBefore,
  });
  return {
    repository: new DefaultBackupRepository({
      ...parts,
      retention,
      maxBytes,
      isRetired: options.isRetired ?? (() => false),
      indexed: () => monitor.indexed(),
    }),
    store,
    storeLocation,
    storeError,
    storeWarnings: async () =>
      [await sharing?.warning(), await monitor.describeFound(), warning].filter(
        it => it !== undefined,
      ),
    fault: async () => storeError ?? sharing?.warning(),
    isReadable: backup => keys.has(backup.file.recipient),
    lostBackups: (...parameters) => monitor.lostBackups(...parameters),
    maxBytes,
    warnings: app => monitor.warnings(app),
    maintain: () => monitor.maintain(),
  };
}

export function readMaxSnapshotBytes(config: Config): number {
  return (readCount(config, `${KEY}.maxSnapshotMiB`, 1) ?? 4096) * 2 ** 20;
}

export function readRetention(
  config: Config,
): RetentionPolicy & { adoptBefore?: number } {
  const policy = {
    last: readCount(config, `${KEY}.retention.last`, 1) ?? 24,
    daily: readCount(config, `${KEY}.retention.daily`, 0) ?? 7,
    weekly: readCount(config, `${KEY}.retention.weekly`, 0) ?? 4,
    safetyDays: readCount(config, `${KEY}.retention.safetyDays`, 1) ?? 7,
    adoptBefore: readTime(config, 'retention.adoptBefore'),
  };
  return requireRules(config, `${KEY}.retention`, policy);
}

function readTime(config: Config, name: string): number | undefined {
  const value = config.getOptional(`${KEY}.${name}`);
  if (value === undefined) return undefined;
  const time = z.iso.datetime({ offset: true }).or(z.iso.date());
  const { data } = time.safeParse(value);
  if (data) return Date.parse(data);
  throw new Error(
    `${KEY}.${name} is ${JSON.stringify(value)}. Use a timestamp such as 2026-03-01T12:00:00Z.`,
  );
}
