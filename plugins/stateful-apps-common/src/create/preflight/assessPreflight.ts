import { PreflightFinding, PreflightReport } from '../../model';
import { admissionFindings } from './admissionFindings';
import { backupFindings } from './backupFindings';
import { changeFindings, schedulesNoPod } from './changes';
import { clusterFindings } from './clusterFindings';
import { entityFindings } from './catalog';
import { gossipKeyFindings } from './secrets';
import { imageFindings } from './images';
import { leftoverFindings } from './leftovers';
import { namesFindings } from './names';
import { namespaceFindings } from './cluster';
import { nodesFindings } from './nodes';
import { ownerFindings } from './ownerFindings';
import { PreflightFacts } from './PreflightFacts';
import { permissionFindings } from './rightsFindings';
import { secretsFindings } from './secretsFindings';
import { storageFindings } from './storage';
import { foreignObjectFindings } from './strangerFindings';

/** Room for pods and their volumes: of an app that stands it is needed only once it loses some. */
function roomFindings(facts: PreflightFacts): PreflightFinding[] {
  const findings = [...nodesFindings(facts), ...storageFindings(facts)];
  if (!schedulesNoPod(facts)) return findings;
  return findings.map(finding =>
    finding.level === 'refusal' ? { ...finding, level: 'warning' } : finding,
  );
}

/**
 * Everything that keeps an app from being created, and what else a person
 * should know before, all at once.
 *
 * @public
 */
export function assessPreflight(facts: PreflightFacts): PreflightReport {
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
    ...imageFindings(facts),
    ...roomFindings(facts),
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
