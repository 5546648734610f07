import { LoggerService } from '@backstage/backend-plugin-api';
import { AppRef, BackupManifest } from '@stateful-apps/backstage-plugin-common';
import { groupBy } from '@stateful-apps/backstage-plugin-common/internal';
import { BackupStore } from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../../lib/clock';
import { BackupFiles, storeError } from './BackupFiles';
import { BackupIndex } from './BackupIndex';
import { Keyring, KEYS_SETTING } from './Keyring';
import { appFolder, storedAt } from './manifest';
import { ABANDONED_MS, Finding, reconcile } from './reconcile';
import { SharedDirectoryCheck } from './SharedDirectoryCheck';

const SCAN_INTERVAL_MS = 15 * 60_000;

/** How long after the start a listing waits for the first scan of the store. */
const FIRST_SCAN_WAIT_MS = 5_000;

type Problem = Finding['problem'] | 'missing' | 'damaged' | 'key-removed';

const PROBLEMS: Record<Problem, [problem: string, fix: string]> = {
  missing: [
    'not listed, because the file is missing from the store',
    'Check that the store is persistent, and that nothing else deletes from it.',
  ],
  damaged: [
    'not listed, because the file was cut short or altered',
    'Check the store, then delete the file and its manifest.',
  ],
  'key-removed': [
    'unreadable, because the key is no longer configured',
    `Add the key named in the manifest to ${KEYS_SETTING}.`,
  ],
  'unknown-key': [
    'not listed, because the key is not configured',
    `Add the key named in the manifest to ${KEYS_SETTING}.`,
  ],
  'newer-format': [
    'not listed, because a newer release of this plugin wrote the manifest',
    'Upgrade the plugin.',
  ],
  invalid: [
    'not listed, because the manifest is invalid, was altered or was moved',
    'Check who can write to the store.',
  ],
  'no-file': [
    'not listed, because the store has only the manifest',
    'Put the file back, or delete the manifest.',
  ],
  'no-manifest': [
    'not listed, because the store has no manifest for the file',
    'Put the manifest back, or delete the file.',
  ],
  'manifest-lost': [
    "without a manifest in the store, which is needed if Backstage's database is lost",
    'Check that nothing else deletes from the store.',
  ],
};

interface Options {
  store: BackupStore;
  files: BackupFiles;
  index: BackupIndex;
  keys: Keyring;
  sharing?: SharedDirectoryCheck;
  adoptBefore?: number;
  clock: Clock;
  logger: LoggerService;
}

/** Scans the store regularly in this replica, and reports what puts backups at risk. */
export class StoreMonitor {
  readonly #options: Options;
  #scan?: Promise<void>;
  #firstScan?: Promise<void>;
  #scannedAt?: number;
  #findings: Finding[] = [];
  #error?: string;

  constructor(options: Options) {
    this.#options = options;
  }

  /** Never throws. A scan that failed is repeated on the next call. */
  async maintain(): Promise<void> {
    const { sharing, clock, logger } = this.#options;
    await sharing?.report().catch(error => {
      logger.warn(`Cannot check the backup directory: ${error.message}`);
    });
    const isDue =
      this.#scannedAt === undefined ||
      clock.elapsed() - this.#scannedAt >= SCAN_INTERVAL_MS;
    if (isDue) await this.#scanOnce();
  }

  /** Waits for the first scan, but not for long: the database is usually complete. */
  indexed(): Promise<void> {
    this.#firstScan ??= new Promise(resolve => {
      if (this.#scannedAt !== undefined) {
        resolve();
        return;
      }
      const cancel = this.#options.clock.after(FIRST_SCAN_WAIT_MS, resolve);
      this.#scanOnce().then(cancel).then(resolve);
    });
    return this.#firstScan;
  }

  async warnings(app: AppRef): Promise<string[]> {
    const { index, sharing, store } = this.#options;
    await this.indexed();
    const folder = appFolder(app);
    const found = [
      ...(await this.#unusable(app, await index.list(app, 'verified'))),
      ...this.#findings.filter(it => it.folder === folder),
    ];
    const isScanning = this.#scannedAt === undefined && !this.#error;
    return [
      await sharing?.warning(),
      isScanning
        ? `The backup store ${store.location} is still being scanned, so the list can be incomplete.`
        : this.#error,
      ...describeAll(found),
    ].filter(warning => warning !== undefined);
  }

  /** The backups of a StatefulSet that were verified, and are now gone or unreadable. */
  async lostBackups(
    app: AppRef,
    setUid: string,
    verified: readonly BackupManifest[],
  ): Promise<{ id: string; message: string } | undefined> {
    const lost = (await this.#unusable(app, verified)).filter(
      it => it.setUid === setUid && it.trigger !== 'upload',
    );
    const id = lost
      .map(it => it.id)
      .sort()
      .at(-1);
    return id ? { id, message: describeAll(lost).join(' ') } : undefined;
  }

  async #unusable(
    app: AppRef,
    verified: readonly BackupManifest[],
  ): Promise<Array<BackupManifest & { problem: Problem }>> {
    const { index, keys } = this.#options;
    const marked = (backups: BackupManifest[], problem: Problem) =>
      backups.map(it => ({ ...it, problem }));
    return [
      ...marked(await index.list(app, 'missing'), 'missing'),
      ...marked(await index.list(app, 'damaged'), 'damaged'),
      ...marked(
        verified.filter(it => !keys.has(it.file.recipient)),
        'key-removed',
      ),
    ];
  }

  /** Describes the backups that this installation never prunes. */
  async describeFound(): Promise<string | undefined> {
    const found = (await this.#options.index.entries()).filter(
      ({ isFound, state }) => isFound && state === 'verified',
    );
    if (found.length === 0) return undefined;
    const last = found.reduce((at, { id }) => Math.max(at, storedAt(id)), 0);
    const after = new Date(last + 1000).toISOString();
    return `Retention skips the backups that this database has no record of saving (${found.length}). If the database was lost, and no other installation uses this store, set statefulApps.backups.retention.adoptBefore to ${after}.`;
  }

  #scanOnce(): Promise<void> {
    this.#scan ??= this.#runScan().finally(() => {
      this.#scan = undefined;
    });
    return this.#scan;
  }

  async #runScan(): Promise<void> {
    const { store, clock, logger } = this.#options;
    const now = clock.now();
    try {
      const result = await reconcile({ ...this.#options, now });
      this.#findings = result.findings;
      if (result.added > 0) {
        logger.info(`Found ${result.added} backups in ${store.location}`);
      }
      if (result.errors.length > 0) throw result.errors[0];
      this.#error = undefined;
      this.#scannedAt = clock.elapsed();
    } catch (error) {
      const { message } = error as Error;
      if (message !== this.#error) logger.warn(message);
      this.#error = message;
      return;
    }
    try {
      await store.deleteIncomplete?.(new Date(now - ABANDONED_MS));
    } catch (error) {
      logger.warn(storeError(store, 'clean up', error).message);
    }
  }
}

function describeAll(found: Array<{ problem: Problem; id: string }>): string[] {
  return groupBy(found, it => it.problem).map(
    ({ 0: { problem, id }, length }) => {
      const [text, fix] = PROBLEMS[problem];
      const subject =
        length === 1
          ? `Backup ${id} is`
          : `${length} backups, such as ${id}, are`;
      return `${subject} ${text}. ${fix}`;
    },
  );
}
