import {
  AuthService,
  BackstageCredentials,
} from '@backstage/backend-plugin-api';
import { NotAllowedError, NotFoundError } from '@backstage/errors';
import {
  AppRef,
  BackupManifest,
  BackupView,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  formatAppName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { isForeignBackup, isOfOwners } from '@stateful-apps/engine/backups';
import { AppAuthorizer } from '../../auth/AppAuthorizer';
import { AppOwners } from '../../auth/owners';
import { AppRecord, AppStore } from '../../status/AppStore';
import { BackupSettings, whyDisabled } from '../../protection/settings';
import { BackupRepository, BackupToRestore } from '../types';

const DOWNLOAD = statefulAppsSnapshotDownloadPermission;

/**
 * Decides which backups a caller can reach through an app. A foreign backup
 * requires the download permission on its source, judged with the owners in
 * its manifest: whoever owns that name today has no claim to it.
 */
export class BackupAccess {
  constructor(
    private readonly options: {
      settings: BackupSettings;
      repository: BackupRepository;
      store: AppStore;
      isRetired: (cluster: string) => boolean;
      owners: AppOwners;
      authorizer: AppAuthorizer;
      auth: AuthService;
    },
  ) {}

  async ownersOf(record: AppRecord | undefined): Promise<string[]> {
    const { owners } = this.options;
    await owners.load([record]);
    return [...new Set(owners.of(record))];
  }

  /** The app's backups that the caller may see, newest first. */
  async list(
    ref: AppRef,
    credentials: BackstageCredentials,
  ): Promise<BackupView[]> {
    const { repository, store } = this.options;
    const set = store.get(ref)?.statefulSet;
    const backups = await repository.listWithRenamed(ref, set && appUidOf(set));
    return this.#reachable(ref, backups, credentials);
  }

  /** The backups of apps that are no longer seen, which `resolve` would give the caller for this app. */
  async listDeleted(
    ref: AppRef,
    credentials: BackstageCredentials,
  ): Promise<BackupView[]> {
    const { repository, store, isRetired } = this.options;
    const refsByUid = new Map<string, AppRef[]>();
    for (const { view, statefulSet } of store.records()) {
      const uid = appUidOf(statefulSet);
      refsByUid.set(uid, [...(refsByUid.get(uid) ?? []), view.ref]);
    }
    const backups = (await repository.listAll()).filter(backup => {
      const { setUid } = backup;
      return (refsByUid.get(setUid) ?? []).every(it =>
        isForeignBackup(backup, { ref: it, setUid, owners: [], isRetired }),
      );
    });
    return this.#reachable(ref, backups, credentials);
  }

  /** A backup that the caller may not see gives the same error as one that does not exist. */
  async resolve(
    ref: AppRef,
    id: string,
    credentials: BackstageCredentials,
  ): Promise<BackupView> {
    const { settings, store, repository } = this.options;
    const disabled = whyDisabled(settings, ref, store.get(ref)?.statefulSet);
    if (disabled) throw new NotAllowedError(disabled);
    const found = await repository.find(id);
    const [backup] = found
      ? await this.#reachable(ref, [found], credentials)
      : [];
    if (backup) return backup;
    throw new NotFoundError(
      `Backup ${id} was not found for ${formatAppName(ref)}. Retention may have deleted it. A backup of another app or owner requires the permission ${DOWNLOAD.name} on its source.`,
    );
  }

  async resolveToRestore(
    ref: AppRef,
    id: string,
    credentials: BackstageCredentials,
  ): Promise<BackupToRestore> {
    const { store, repository } = this.options;
    const backup = await this.resolve(ref, id, credentials);
    return {
      ...backup,
      hasSameOwners:
        backup.isForeign &&
        isOfOwners(backup, await this.ownersOf(store.get(ref))),
      isDamaged: await repository.isDamaged(backup),
      ownBackups: (await this.list(ref, credentials)).filter(
        it => !it.isForeign,
      ),
    };
  }

  async #reachable(
    ref: AppRef,
    backups: BackupManifest[],
    credentials: BackstageCredentials,
  ): Promise<BackupView[]> {
    const { store, authorizer, auth, isRetired } = this.options;
    const record = store.get(ref);
    const setUid = record && appUidOf(record.statefulSet);
    const needsOwners = backups.some(backup => backup.setUid !== setUid);
    const owners = needsOwners ? await this.ownersOf(record) : [];
    const views = backups.map<BackupView>(backup =>
      isForeignBackup(backup, { ref, setUid, owners, isRetired })
        ? { ...backup, isForeign: true }
        : backup,
    );
    if (!views.some(view => view.isForeign)) return views;
    // Policies are never asked about services, so a service would pass.
    const mayDownload = auth.isPrincipal(credentials, 'user')
      ? await authorizer.matcher(DOWNLOAD, credentials)
      : () => false;
    return views.filter(
      view =>
        !view.isForeign || mayDownload({ ref: view.app, owners: view.owners }),
    );
  }
}
