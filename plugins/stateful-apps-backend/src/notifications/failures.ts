const FIRST_RETRY_MS = 5_000;
const MAX_RETRY_MS = 10 * 60_000;

/** The wait after this many failed attempts in a row. Backstage's notification client does not retry. */
export function retryDelayMs(failures: number): number {
  return Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), MAX_RETRY_MS);
}

/** What to do about a notification that was not sent. Only a 404 means that the plugin is missing. */
export function adviceAfter(error: unknown): string {
  const { statusCode, message } = error as Error & { statusCode?: number };
  return statusCode === 404 || /\bfailed with status 404\b/.test(message)
    ? 'Install @backstage/plugin-notifications-backend, or set statefulApps.notifications.enabled to false.'
    : 'The notification will be retried.';
}
