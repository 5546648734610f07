import { PreflightFinding } from '../../model';
import { isOurs } from './isOurs';
import { foreignFinding } from './existingObjects';
import { nameObject } from './nameObject';
import { PreflightFacts } from './PreflightFacts';

const check = 'secrets';

/** @internal */
export function secretsFindings({
  request,
  objects,
}: PreflightFacts): PreflightFinding[] {
  const app = request.ref.name;
  const findings: PreflightFinding[] = [];
  for (const standing of objects) {
    if (standing.object.kind !== 'Secret') continue;
    const name = nameObject(standing.object);
    if (standing.state === 'unknown') {
      findings.push({
        check,
        level: 'unknown',
        sentence: `Whether ${name} exists could not be asked: ${standing.message}`,
        next: 'Writing stops there if it belongs to somebody else.',
      });
    } else if (standing.state === 'absent') {
      findings.push({
        check,
        level: 'pass',
        sentence: `${name} is made along with the app; its values are shown nowhere.`,
      });
    } else if (isOurs(standing.found, app)) {
      findings.push({
        check,
        level: 'pass',
        sentence: `${name} was made here and is kept.`,
      });
    } else {
      findings.push(foreignFinding(check, standing.object, standing.found));
    }
  }
  return findings;
}
