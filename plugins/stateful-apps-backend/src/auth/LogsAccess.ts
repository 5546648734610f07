import {
  AuthService,
  BackstageCredentials,
} from '@backstage/backend-plugin-api';
import {
  AppRef,
  statefulAppsDiagnosticsReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import { withoutStoredOutput } from '@stateful-apps/backstage-plugin-common/internal';
import { AppAuthorizer } from './AppAuthorizer';

const LOGS = statefulAppsDiagnosticsReadPermission;

/** Decides who may read what an app's containers print: logs and probe output. */
export class LogsAccess {
  constructor(
    private readonly options: {
      authorizer: AppAuthorizer;
      auth: AuthService;
      /** Whether `permission.enabled` is true. Otherwise the framework allows everything. */
      isPolicyAsked: boolean;
    },
  ) {}

  /** @param setUid - The StatefulSet that printed it. Default: the present one. */
  async refusalOf(
    ref: AppRef,
    credentials: BackstageCredentials,
    setUid?: string,
  ): Promise<string | undefined> {
    const { authorizer, auth, isPolicyAsked } = this.options;
    if (!isPolicyAsked) {
      return `Logs are disabled: they may contain secrets, and without the permission framework every signed-in user could read them. Set permission.enabled to true, and grant ${LOGS.name}.`;
    }
    // Policies are not asked about services, so a service needs an explicit grant.
    if (
      auth.isPrincipal(credentials, 'service') &&
      !credentials.principal.accessRestrictions?.permissionNames?.includes(
        LOGS.name,
      )
    ) {
      return `Logs may contain secrets, so a service token cannot read them by default. Call with a user's credentials, or list ${LOGS.name} in the token's accessRestrictions in backend.auth.externalAccess.`;
    }
    return authorizer.refusalOf(LOGS, ref, credentials, setUid);
  }

  /** Stored data as this caller may read it. The policy is asked only if the data may quote a container. */
  async filter<T extends object>(
    data: T,
    ref: AppRef,
    credentials: BackstageCredentials,
    setUid?: string,
  ): Promise<T> {
    const filtered = withoutStoredOutput(data);
    if (filtered === data) return data;
    return (await this.refusalOf(ref, credentials, setUid).catch(() => true))
      ? filtered
      : data;
  }
}
