import { PreflightFinding, PreflightReport } from '../../common';
import { admissionFindings } from './admissionFindings';
import { entityFindings, ownerFindings } from './catalog';
import { changeFindings, schedulesNoPod } from './changes';
import { clusterFindings, namespaceFindings } from './cluster';
import { imageFindings } from './images';
import { leftoverFindings } from './leftovers';
import { existsFinding, foreignObjectFindings, namesFindings } from './names';
import { newAppFindings } from './newApp';
import { nodesFindings } from './nodes';
import { permissionFindings } from './permissions';
import { PreflightFacts } from './PreflightFacts';
import { rerunFindings } from './rerun';
import { gossipKeyFindings, secretsFindings } from './secrets';
import { storageFindings } from './storage';

const check = 'backups';

/** Whether the requested backup schedule could run. The app works without it, so only a mistake in the schedule refuses. */
function backupFindings({ backups }: PreflightFacts): PreflightFinding[] {
  switch (backups?.state) {
    case 'invalid':
      return [
        {
          check,
          level: 'refusal',
          sentence: backups.message,
          next: 'Correct backupSchedule.',
        },
      ];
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

/**
 * Checks nodes and storage. These only warn if the request schedules no new
 * pod.
 */
function capacityFindings(facts: PreflightFacts): PreflightFinding[] {
  const findings = [...nodesFindings(facts), ...storageFindings(facts)];
  if (!schedulesNoPod(facts)) return findings;
  return findings.map(finding =>
    finding.level === 'refusal' ? { ...finding, level: 'warning' } : finding,
  );
}

/**
 * Reports everything that blocks the creation of an app, and all warnings, at
 * once. If `ifExists` refuses an existing app, that is the only finding.
 */
export function assessPreflight(facts: PreflightFacts): PreflightReport {
  const exists = existsFinding(facts);
  // The other checks would judge a change of that app, which nobody requested.
  if (exists?.page) return { findings: [exists], allowed: false };
  const findings = [
    ...clusterFindings(facts),
    ...namespaceFindings(facts),
    ...permissionFindings(facts),
    ...namesFindings(facts),
    ...foreignObjectFindings(facts),
    ...leftoverFindings(facts),
    ...entityFindings(facts),
    ...ownerFindings(facts),
    ...changeFindings(facts),
    ...(exists ? [exists] : []),
    ...rerunFindings(facts),
    ...imageFindings(facts),
    ...capacityFindings(facts),
    ...newAppFindings(facts),
    ...secretsFindings(facts),
    ...gossipKeyFindings(facts),
    ...admissionFindings(facts),
    ...backupFindings(facts),
  ];
  return {
    findings,
    allowed: findings.every(({ level }) => level !== 'refusal'),
  };
}
