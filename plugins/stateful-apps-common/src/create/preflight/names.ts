import { PreflightFinding } from '../../model';
import { afterRefusal } from './afterRefusal';
import { findSetProblems } from './immutableFields';
import { foreignFinding } from './existingObjects';
import { isOurs } from './isOurs';
import { nameObject } from './nameObject';
import { PreflightFacts, StandingObject } from './PreflightFacts';

const check = 'names';

type PresentObject = Extract<StandingObject, { state: 'present' }>;

/** Why an object of ours cannot become what is asked for. */
function problemsOf(
  request: PreflightFacts['request'],
  { object, found, tried }: PresentObject,
): Array<{ sentence: string; next: string }> {
  const known =
    object.kind === 'StatefulSet' ? findSetProblems(request, found) : [];
  // The API server would say the same in its own words.
  if (known.length > 0 || !tried || 'after' in tried) return known;
  return [
    {
      sentence: `${nameObject(
        object,
      )} exists, and the API server does not take the change: ${tried.message}`,
      next: afterRefusal(tried.refused, object.kind),
    },
  ];
}

/** @internal */
export function namesFindings({
  request,
  namespace,
  objects,
}: PreflightFacts): PreflightFinding[] {
  const app = request.ref.name;
  const findings: PreflightFinding[] = [];
  let ours = 0;
  const others = objects.filter(({ object }) => object.kind !== 'Secret');
  for (const standing of others) {
    const { object } = standing;
    if (standing.state === 'unknown') {
      findings.push({
        check,
        level: 'unknown',
        sentence: `Whether ${nameObject(object)} exists could not be asked: ${
          standing.message
        }`,
        next: 'Writing stops there if it belongs to somebody else.',
      });
    }
    if (standing.state !== 'present') continue;
    if (!isOurs(standing.found, app)) {
      findings.push(foreignFinding(check, object, standing.found));
      continue;
    }
    ours += 1;
    for (const problem of problemsOf(request, standing)) {
      findings.push({ check, level: 'refusal', ...problem });
    }
  }
  if (findings.length > 0) return findings;
  if (ours > 0) {
    return [
      {
        check,
        level: 'pass',
        sentence: `The app ${app} was created here and is brought to what is asked for.`,
      },
    ];
  }
  const free = others.length > 0 || namespace.state === 'missing';
  return free
    ? [
        {
          check,
          level: 'pass',
          sentence: `No object in ${request.ref.namespace} has a name that the app ${app} needs.`,
        },
      ]
    : [
        {
          check,
          level: 'unknown',
          sentence: `Whether names that the app ${app} needs are taken is not known.`,
          next: 'Writing stops at the first object that belongs to somebody else.',
        },
      ];
}
