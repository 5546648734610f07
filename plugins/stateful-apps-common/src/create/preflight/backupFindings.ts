import { PreflightFinding } from '../../model';
import { PreflightFacts } from './PreflightFacts';

const check = 'backups';

/** Whether the requested backup schedule could run. The app works without it, so this never refuses. @internal */
export function backupFindings({
  backups,
}: PreflightFacts): PreflightFinding[] {
  switch (backups?.state) {
    case 'ready':
      return [
        {
          check,
          level: 'pass',
          sentence:
            'Backups are enabled for this app, with the access they need.',
        },
      ];
    case 'blocked':
      return [
        {
          check,
          level: 'warning',
          sentence: `The backup schedule will not run. ${backups.message}`,
          next: 'You can create the app now, but it has no backups until this is fixed.',
        },
      ];
    case 'unknown':
      return [
        {
          check,
          level: 'unknown',
          sentence: `The backup schedule could not be checked: ${backups.message}`,
          next: 'Take a backup after the app has started.',
        },
      ];
    default:
      return [];
  }
}
