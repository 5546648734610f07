import { AuthService } from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import {
  AppRef,
  BackupOperation,
  BackupsView,
  statefulAppsBackupCreatePermission,
  statefulAppsBackupRehearsePermission,
  statefulAppsBackupRestorePermission,
  statefulAppsRepairExecutePermission,
  statefulAppsSnapshotDownloadPermission,
} from '@stateful-apps/backstage-plugin-common';
import { AppAuthorizer, AppPermission } from '../../auth/AppAuthorizer';
import { whyNotGranted } from '../../auth/callers';
import { CallOptions } from '../../lib/http';
import { AppStore } from '../../status/AppStore';
import { BackupSettings, whyDisabled } from '../../protection/settings';
import { BackupService } from './BackupService';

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

/** Checks that backups are enabled for the app, and the caller's permissions on it, before it hands out the service. `BackupAccess` checks those on a foreign backup's source. */
export class BackupPermissions {
  constructor(
    private readonly options: {
      /** Absent if backups are disabled for every app. */
      service?: BackupService;
      settings: BackupSettings;
      /** Restores and rehearsals use the repair credential. */
      whyNoRepairs: (ref: AppRef) => string | undefined;
      store: AppStore;
      authorizer: AppAuthorizer;
      auth: AuthService;
    },
  ) {}

  /** The check of a route that runs this operation. */
  check(operation: BackupOperation) {
    return async ({ ref }: { ref: AppRef }, call: CallOptions) => {
      const reason = await this.#denialReason(operation, ref, call);
      if (reason !== undefined) throw new NotAllowedError(reason);
      return this.#service(ref);
    };
  }

  readonly requireRead = async (input: { ref: AppRef }, call: CallOptions) => {
    await this.options.authorizer.requireRead(input, call);
    return this.#service(input.ref);
  };

  /** A reader also learns which operations are denied, and why backups are disabled. */
  readonly requireList = async (
    { ref }: { ref: AppRef },
    call: CallOptions,
  ) => {
    await this.options.authorizer.requireRead({ ref }, call);
    const denied: BackupsView['denied'] = {};
    await Promise.all(
      (Object.keys(PERMISSIONS) as BackupOperation[]).map(async operation => {
        const reason = await this.#denialReason(operation, ref, call);
        if (reason !== undefined) denied[operation] = reason;
      }),
    );
    const disabled = this.#disabledReason(ref);
    const service = disabled === undefined && this.#service(ref);
    return { service, denied, disabled };
  };

  readonly requireDiff = async (
    { ref, values }: { ref: AppRef; values?: boolean },
    call: CallOptions,
  ) => {
    await this.options.authorizer.requireRead({ ref }, call);
    if (values) await this.check('download')({ ref }, call);
    const service = this.#service(ref);
    // The live snapshot is taken with the management token, so its key names bypass Consul's ACLs.
    const whyNoRestore = await this.#denialReason('restore', ref, call);
    if (whyNoRestore && (await this.#denialReason('download', ref, call)))
      throw new NotAllowedError(
        `A comparison names the app's keys, so it requires the permission ${statefulAppsSnapshotDownloadPermission.name}, or the permissions to restore. ${whyNoRestore}`,
      );
    return service;
  };

  #service(ref: AppRef): BackupService {
    const { service } = this.options;
    const disabled = this.#disabledReason(ref);
    if (service && disabled === undefined) return service;
    throw new NotAllowedError(disabled);
  }

  #disabledReason(ref: AppRef): string | undefined {
    const { settings, store } = this.options;
    return whyDisabled(settings, ref, store.get(ref)?.statefulSet);
  }

  async #denialReason(
    operation: BackupOperation,
    ref: AppRef,
    { credentials }: CallOptions,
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
      (noRepairs && `Restores and restore tests require repairs. ${noRepairs}`)
    );
  }
}
