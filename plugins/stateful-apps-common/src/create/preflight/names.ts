import { listFirst } from '../../lib/format';
import { PreflightFinding } from '../../model';
import {
  afterRefusal,
  foreignFinding,
  isNotTerminating,
  isOurs,
  nameObject,
  statefulSetExists,
} from './existingObjects';
import { findSetProblems } from './immutableFields';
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

/** Pods that have ended take no requests, and no server looks for them. */
const ENDED: readonly string[] = ['Succeeded', 'Failed'];

/**
 * Services, and servers of Consul that look for each other, know the pods of a
 * new app by its label alone: those of somebody else that carry it as well
 * would be taken for its own.
 *
 * @internal
 */
export function foreignObjectFindings(
  facts: PreflightFacts,
): PreflightFinding[] {
  const { request, pods } = facts;
  if (!pods || statefulSetExists(facts)) return [];
  const { name: app } = request.ref;
  if (!pods.known) {
    return [
      {
        check,
        level: 'unknown',
        sentence: `Whether pods of somebody else carry the label app=${app} is not known: ${pods.message}`,
        next: 'The app would take those that do for its own.',
      },
    ];
  }
  const strangers = pods.items
    .filter(isNotTerminating)
    .filter(
      ({ labels, phase }) =>
        labels.app === app &&
        !ENDED.includes(phase) &&
        !isOurs({ metadata: { labels } }, app),
    );
  if (strangers.length === 0) return [];
  const names = listFirst(strangers.map(({ name }) => name).sort());
  const taken =
    request.options.kind === 'consul'
      ? 'join them and send them requests'
      : 'send them requests';
  return [
    {
      check,
      level: 'refusal',
      sentence: `Pods of somebody else carry the label app=${app}, by which the app finds its own, and it would ${taken}: ${names}.`,
      next: 'Choose another name for the app.',
    },
  ];
}
