import {
  AppRef,
  AppView,
  DATA_LOST,
  REPAIRABLE_REASONS,
  RepairApproval,
  RestoreRequest,
} from '../model';

/** The key of the task secret that holds a `FormConsent` as JSON. A template cannot write secrets. */
export const CONSENT_SECRET = 'statefulAppsConsent';

/** What a user has approved in a template's form. */
export interface FormConsent {
  app: AppRef;
  approval: RepairApproval & { id: string };
}

/** Drops surrounding spaces and leading slashes, which no Consul key has. */
export function cleanPrefix(typed: string): string {
  return typed.trim().replace(/^\/+/, '');
}

/** Whether a prefix has only slashes. Cleaning it would turn it into a restore of everything. */
export function isRootPrefix(typed: string): boolean {
  return typed.trim() !== '' && cleanPrefix(typed) === '';
}

/** The request for what a user typed. The form and the action must agree on it, or a consent does not count. */
export function restoreRequest(
  backup: string,
  { keys, prefix: typed = '' }: Pick<RestoreRequest, 'keys' | 'prefix'>,
): RestoreRequest {
  const prefix = cleanPrefix(typed);
  return {
    repair: 'restore',
    backup: backup.trim(),
    ...(keys && { keys: [...new Set(keys)] }),
    ...(prefix && { prefix }),
  };
}

/** Which recovery a Consul cluster needs, if any. */
export function neededRecovery({
  kind,
  verdict,
  backup,
}: Pick<AppView, 'kind' | 'verdict' | 'backup'>):
  'quorum' | 'restore' | undefined {
  if (kind !== 'consul') return undefined;
  if (DATA_LOST.includes(verdict.reason)) return 'restore';
  // A restore requires a leader, so the quorum comes before missing data.
  if (REPAIRABLE_REASONS.includes(verdict.reason))
    return verdict.state === 'needs-person' ? 'quorum' : undefined;
  return backup?.missingData?.reason === 'Recreated' ? 'restore' : undefined;
}

/** What keeps a task from reporting that a Consul cluster serves again, if anything. */
export function awaitedForService({
  verdict,
  quorum,
  operation,
}: Pick<AppView, 'verdict' | 'quorum' | 'operation'>): string | undefined {
  // The empty servers of a rebuild have a leader too.
  if (operation?.state === 'running') return 'the end of its operation';
  if (verdict.state === 'unknown') return 'a known state';
  return quorum?.leader === undefined ||
    REPAIRABLE_REASONS.includes(verdict.reason)
    ? 'a leader'
    : undefined;
}

/** Begins the line of a task's log that its page also shows. */
export const TASK_WARNING = 'Action required. The task keeps waiting';
