import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { Knex } from 'knex';
import { ManualClock } from '../../../__testUtils__/ManualClock';
import {
  buildSnapshot,
  keyRecord,
  streamOf,
} from '../../../__testUtils__/snapshots';
import { openDatabase } from '../../../lib/database/openDatabase';
import { NewBackup } from '../../types';
import { createBackupStorage } from '../createBackupStorage';
import { backupPaths } from '../manifest';
import { testKey } from './keys';

export const APP = { cluster: 'prod', namespace: 'shop', name: 'consul' };

export const NEW_BACKUP: NewBackup = {
  app: APP,
  setUid: 'uid-1',
  owners: ['group:default/shop'],
  trigger: 'manual',
  consul: { version: '1.14.11', edition: 'community', datacenter: 'dc1' },
};

export const HOUR_MS = 3_600_000;

/** A snapshot that spans several chunks of age. */
export function randomSnapshot(keys = 3): Promise<Buffer> {
  return buildSnapshot(
    Array.from({ length: keys }, (_, i) =>
      keyRecord(`key/${i}`, randomBytes(100_000)),
    ),
  );
}

/** Backends that share one database, one clock and, by default, one directory. */
export class StorageHarness {
  static readonly #directories: string[] = [];

  // Starts at the real time, because the age of a partial file comes from the file system.
  readonly clock = new ManualClock(Date.now());
  readonly logger = mockServices.logger.mock();
  readonly directory = StorageHarness.newDirectory();

  static newDirectory(): string {
    const directory = mkdtempSync(join(tmpdir(), 'stateful-apps-store-'));
    this.#directories.push(directory);
    return directory;
  }

  static cleanUp(): void {
    for (const directory of this.#directories.splice(0)) {
      rmSync(directory, { recursive: true, force: true });
    }
  }

  static async create(knex: Knex): Promise<StorageHarness> {
    const migrations = { skip: false };
    await openDatabase(mockServices.database({ knex, migrations }));
    return new StorageHarness(knex);
  }

  private constructor(readonly knex: Knex) {}

  /** Starts a backend. `settings` are those below `statefulApps.backups`. */
  async start(settings = {}, store = undefined, otherConfig = {}) {
    const backups = {
      keys: [testKey(1)],
      store: {
        type: 'local',
        directory: this.directory,
        copyLocation: 'storage',
      },
      ...settings,
    };
    const { knex, clock, logger } = this;
    const config = new ConfigReader({
      ...otherConfig,
      statefulApps: { backups },
    });
    const storage = await createBackupStorage({
      ...{ config, knex, clock, logger, store },
    });
    const { repository } = storage;
    return {
      ...storage,
      save: async (changes = {}, bytes = undefined) =>
        repository.save(
          { ...NEW_BACKUP, ...changes },
          streamOf(bytes ?? (await randomSnapshot()), 50_000),
        ),
      ids: async (app = APP) => (await repository.list(app)).map(b => b.id),
    };
  }

  async loseDatabase(): Promise<void> {
    await this.knex('backups').delete();
    await this.knex('backup_directories').delete();
  }

  pathsOf(backup): { file: string; manifest: string } {
    const { file, manifest } = backupPaths(backup);
    return {
      file: join(this.directory, file),
      manifest: join(this.directory, manifest),
    };
  }

  /** All files in the directory except its ID, sorted. */
  files(): string[] {
    return readdirSync(this.directory, { recursive: true, withFileTypes: true })
      .filter(entry => entry.isFile() && entry.name !== '.directory-id')
      .map(entry =>
        relative(this.directory, join(entry.parentPath, entry.name)),
      )
      .sort();
  }
}

export function filesOf(...backups): string[] {
  return backups.flatMap(backup => Object.values(backupPaths(backup))).sort();
}
