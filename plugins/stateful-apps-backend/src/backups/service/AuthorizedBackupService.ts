import { AuthService } from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import {
  AppRef,
  BackupDiff,
  BackupOperation,
  BackupRun,
  BackupsView,
  BackupView,
  Rehearsal,
  statefulAppsAppReadPermission,
  statefulAppsBackupCreatePermission,
  statefulAppsBackupRehearsePermission,
  statefulAppsBackupRestorePermission,
  statefulAppsRepairExecutePermission,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import { AppAuthorizer, AppPermission } from '../../auth/AppAuthorizer';
import { whyNotGranted } from '../../auth/callers';
import { AppStore } from '../../status/AppStore';
import { BackupSettings, whyDisabled } from '../settings';
import {
  BackupCall,
  BackupService,
  DiffOptions,
  Upload,
} from './BackupService';

const PERMISSIONS: Readonly<Record<BackupOperation, AppPermission[]>> = {
  create: [statefulAppsBackupCreatePermission],
  upload: [statefulAppsBackupCreatePermission],
  download: [statefulAppsSnapshotDownloadPermission],
  restore: [
    statefulAppsRepairExecutePermission,
    statefulAppsBackupRestorePermission,
  ],
  rehearse: [statefulAppsBackupRehearsePermission],
};

/** Checks that backups are enabled for the app, and the caller's permissions on it. `BackupAccess` checks those on a foreign backup's source. */
export class AuthorizedBackupService implements BackupService {
  constructor(
    private readonly options: {
      /** Absent if backups are disabled for every app. */
      inner?: BackupService;
      settings: BackupSettings;
      /** Restores and rehearsals use the repair credential. */
      whyNoRepairs: (ref: AppRef) => string | undefined;
      store: AppStore;
      authorizer: AppAuthorizer;
      auth: AuthService;
    },
  ) {}

  async list(ref: AppRef, call: BackupCall): Promise<BackupsView> {
    await this.#requireRead(ref, call);
    const denied: BackupsView['denied'] = {};
    await Promise.all(
      (Object.keys(PERMISSIONS) as BackupOperation[]).map(async operation => {
        const reason = await this.#denialReason(operation, ref, call);
        if (reason !== undefined) denied[operation] = reason;
      }),
    );
    const disabled = this.#disabledReason(ref);
    if (disabled === undefined) {
      return { ...(await this.#inner(ref).list(ref, call)), denied };
    }
    const status = { state: 'none' as const };
    return { items: [], runs: [], status, warnings: [], disabled, denied };
  }

  async create(
    ref: AppRef,
    options: { wait?: boolean },
    call: BackupCall,
  ): Promise<BackupRun> {
    await this.#require('create', ref, call);
    return this.#inner(ref).create(ref, options, call);
  }

  async getRun(ref: AppRef, id: string, call: BackupCall): Promise<BackupRun> {
    await this.#requireRead(ref, call);
    return this.#inner(ref).getRun(ref, id, call);
  }

  async upload(
    ref: AppRef,
    file: Upload,
    call: BackupCall,
  ): Promise<BackupView> {
    await this.#require('upload', ref, call);
    return this.#inner(ref).upload(ref, file, call);
  }

  async download(
    ...[ref, id, send, call]: Parameters<BackupService['download']>
  ): Promise<void> {
    await this.#require('download', ref, call);
    return this.#inner(ref).download(ref, id, send, call);
  }

  async diff(
    ref: AppRef,
    id: string,
    options: DiffOptions,
    call: BackupCall,
  ): Promise<BackupDiff> {
    await this.#requireRead(ref, call);
    if (options.values) await this.#require('download', ref, call);
    const inner = this.#inner(ref);
    // The live snapshot is taken with the management token, so its key names bypass Consul's ACLs.
    const whyNoRestore = await this.#denialReason('restore', ref, call);
    if (whyNoRestore && (await this.#denialReason('download', ref, call)))
      throw new NotAllowedError(
        `A comparison names the app's keys, so it requires the permission ${statefulAppsSnapshotDownloadPermission.name}, or the permissions to restore. ${whyNoRestore}`,
      );
    return inner.diff(ref, id, options, call);
  }

  async rehearse(
    ref: AppRef,
    id: string,
    call: BackupCall,
  ): Promise<Rehearsal> {
    await this.#require('rehearse', ref, call);
    return this.#inner(ref).rehearse(ref, id, call);
  }

  #inner(ref: AppRef): BackupService {
    const { inner } = this.options;
    const disabled = this.#disabledReason(ref);
    if (inner && disabled === undefined) return inner;
    throw new NotAllowedError(disabled);
  }

  #disabledReason(ref: AppRef): string | undefined {
    const { settings, store } = this.options;
    return whyDisabled(settings, ref, store.get(ref)?.statefulSet);
  }

  #requireRead(ref: AppRef, { credentials }: BackupCall): Promise<void> {
    const permission = statefulAppsAppReadPermission;
    return this.options.authorizer.require(permission, ref, credentials);
  }

  async #require(
    operation: BackupOperation,
    ref: AppRef,
    call: BackupCall,
  ): Promise<void> {
    const reason = await this.#denialReason(operation, ref, call);
    if (reason !== undefined) throw new NotAllowedError(reason);
  }

  async #denialReason(
    operation: BackupOperation,
    ref: AppRef,
    { credentials }: BackupCall,
  ): Promise<string | undefined> {
    const { settings, authorizer, auth, whyNoRepairs } = this.options;
    // Without the StatefulSet, so that the reason does not reveal whether the app exists.
    const disabled = whyDisabled(settings, ref);
    if (disabled !== undefined) return disabled;
    const isForPipelines = operation === 'create' || operation === 'rehearse';
    if (!isForPipelines && !auth.isPrincipal(credentials, 'user')) {
      return "This operation requires a user's credentials.";
    }
    for (const permission of PERMISSIONS[operation]) {
      const refusal =
        whyNotGranted(permission.name, credentials) ??
        (await authorizer.refusalOf(permission, ref, credentials));
      if (refusal !== undefined) return refusal;
    }
    const needsRepairs = operation === 'restore' || operation === 'rehearse';
    const noRepairs = needsRepairs ? whyNoRepairs(ref) : undefined;
    return (
      this.#disabledReason(ref) ??
      (noRepairs && `Restores and rehearsals require repairs. ${noRepairs}`)
    );
  }
}
