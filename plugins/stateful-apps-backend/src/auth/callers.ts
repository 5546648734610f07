import {
  BackstageCredentials,
  BackstageServicePrincipal,
  BackstageUserPrincipal,
} from '@backstage/backend-plugin-api';
import { SERVICE_PREFIX } from '@stateful-apps/backstage-plugin-common/internal';

type Principal = BackstageUserPrincipal | BackstageServicePrincipal;

/** What a service token can be granted, apart from reading. */
export const PIPELINE_PERMISSIONS = [
  'stateful-apps.backup.create',
  'stateful-apps.backup.rehearse',
  'stateful-apps.repair.execute',
];

/** The name under which a caller's runs and backups are recorded. */
export function callerOf(credentials: BackstageCredentials): string {
  const principal = credentials.principal as Principal;
  return principal.type === 'user'
    ? principal.userEntityRef
    : SERVICE_PREFIX + principal.subject;
}

/** Whether a user sent the request, and no plugin on that user's behalf, such as the scaffolder. */
export function isUserInPerson(credentials: BackstageCredentials): boolean {
  const principal = credentials.principal as Principal;
  return principal.type === 'user' && !principal.actor;
}

/** Whether a scaffolder task sent the request, with the credentials of the user who started that task. */
export function isSentByTask(credentials: BackstageCredentials): boolean {
  const principal = credentials.principal as Principal;
  return (
    principal.type === 'user' &&
    principal.actor?.subject === 'plugin:scaffolder'
  );
}

/** Policies are never asked about services, so a service needs a token that names the permission. */
export function whyNotGranted(
  permission: string,
  credentials: BackstageCredentials,
): string | undefined {
  const principal = credentials.principal as Principal;
  if (principal.type === 'user') return undefined;
  if (!PIPELINE_PERMISSIONS.includes(permission))
    return "This operation requires a user's credentials.";
  return principal.accessRestrictions?.permissionNames?.includes(permission)
    ? undefined
    : `This operation requires a user's credentials, or a service token whose accessRestrictions name ${permission}.`;
}
