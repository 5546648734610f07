import {
  ANNOTATION_TASK,
  appPagePath,
  ARGO_MANAGER,
  asRecord,
  isOurs,
  listFirst,
  nameObject,
  PreflightFinding,
  projectObject,
} from '../../common';
import {
  changeThere,
  describeSource,
} from '../../status/source/describeSource';
import { markedSource } from '../../status/source/findSource';
import {
  afterRefusal,
  foreignFinding,
  isNotTerminating,
  statefulSetExists,
} from './existingObjects';
import { findSetProblems, findSizeWarnings } from './immutableFields';
import { PreflightFacts, StandingObject } from './PreflightFacts';

const check = 'names';

type PresentObject = Extract<StandingObject, { state: 'present' }>;

/** The field managers of the sources that can apply client-side. */
const SOURCE_MANAGERS = [ARGO_MANAGER, 'helm', 'helm-controller'];

/** The API server says `using` of both a manual edit and a client-side apply, so only the name tells them apart. */
function conflictingApplier(message: string): string | undefined {
  return [...message.matchAll(/conflicts? with "([^"]*)"( using)?/g)].find(
    ([, manager, using]) => !using || SOURCE_MANAGERS.includes(manager),
  )?.[1];
}

/** Why an object that this plugin created cannot be changed as requested. */
function problemsOf(
  request: PreflightFacts['request'],
  { object, found, tried }: PresentObject,
): Array<{ sentence: string; next: string }> {
  const known =
    object.kind === 'StatefulSet' ? findSetProblems(request, found) : [];
  // The dry run's error would repeat the known problems.
  if (known.length > 0 || !tried || 'after' in tried) return known;
  const source = markedSource(asRecord(asRecord(found)?.metadata) ?? {});
  const manager = conflictingApplier(tried.message);
  if (source && manager) {
    const fields = tried.message.match(/(?<=[:-] )\.\S+/g)?.join(', ');
    return [
      {
        sentence: `${manager} applies ${fields ?? 'a field'} of ${nameObject(object)}.`,
        next:
          fields === '.spec.replicas'
            ? `Use the operation scale, or change the count in ${describeSource(source)}.`
            : changeThere(source),
      },
    ];
  }
  return [
    {
      sentence: `${nameObject(object)} exists, and the API server rejects the change: ${tried.message}`,
      next: afterRefusal(tried.refused, object.kind),
    },
  ];
}

/** The refusal of `ifExists: refuse`. A retry of the task that created the app gets none. */
export function existsFinding({
  request: { ref, ifExists, taskId },
  objects,
}: PreflightFacts): PreflightFinding | undefined {
  const set = objects.find(({ object }) => object.kind === 'StatefulSet');
  if (ifExists !== 'refuse' || !set || set.state === 'absent') return undefined;
  const app = `${ref.namespace}/${ref.name}`;
  if (set.state === 'unknown') {
    return {
      check,
      level: 'refusal',
      sentence: `The app ${app} may exist already.`,
      next: 'Retry once its StatefulSet can be read.',
    };
  }
  const isCreatedHere = isOurs(set.found, ref.name);
  const { annotations = {} } = projectObject('statefulsets', set.found) ?? {};
  if (isCreatedHere && taskId && annotations[ANNOTATION_TASK] === taskId)
    return undefined;
  return {
    check,
    level: 'refusal',
    sentence: `The app ${app} exists already.`,
    next: isCreatedHere
      ? "Choose another name, or use Change settings on the app's tab."
      : 'Choose another name.',
    page: appPagePath(ref),
  };
}

export function namesFindings({
  request,
  namespace,
  objects,
}: PreflightFacts): PreflightFinding[] {
  const app = request.ref.name;
  const findings: PreflightFinding[] = [];
  let ours = 0;
  const warnings: PreflightFinding[] = [];
  const others = objects.filter(({ object }) => object.kind !== 'Secret');
  for (const existing of others) {
    const { object } = existing;
    if (existing.state === 'unknown') {
      findings.push({
        check,
        level: 'unknown',
        sentence: `Cannot check whether ${nameObject(object)} exists: ${existing.message}`,
        next: 'If it belongs to something else, creation stops at this object.',
      });
    }
    if (existing.state !== 'present') continue;
    if (!isOurs(existing.found, app)) {
      findings.push(foreignFinding(check, object, existing.found));
      continue;
    }
    ours += 1;
    for (const problem of problemsOf(request, existing)) {
      findings.push({ check, level: 'refusal', ...problem });
    }
    if (object.kind !== 'StatefulSet') continue;
    for (const problem of findSizeWarnings(request, existing.found)) {
      warnings.push({ check, level: 'warning', ...problem });
    }
  }
  if (findings.length > 0) return [...findings, ...warnings];
  if (ours > 0) {
    if (request.ifExists === 'refuse' && statefulSetExists({ objects }))
      return warnings;
    return [
      {
        check,
        level: 'pass',
        sentence: `App ${app} was created by this plugin and will be updated. It keeps the settings that the request omits.`,
      },
      ...warnings,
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
          sentence: `Unknown whether the object names that app ${app} needs are in use.`,
          next: 'Creation stops at the first object that belongs to something else.',
        },
      ];
}

/** Finished pods get no traffic, and no server tries to join them. */
const ENDED: readonly string[] = ['Succeeded', 'Failed'];

/**
 * Services and Consul's `retry-join` select pods only by the `app` label, so
 * they would also select foreign pods that have it.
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
        sentence: `Cannot check whether other pods have the label app=${app}: ${pods.message}`,
        next: 'The app would treat such pods as its own.',
      },
    ];
  }
  const foreignPods = pods.items
    .filter(isNotTerminating)
    .filter(
      ({ labels, phase }) =>
        labels.app === app &&
        !ENDED.includes(phase) &&
        !isOurs({ metadata: { labels } }, app),
    );
  if (foreignPods.length === 0) return [];
  const names = listFirst(foreignPods.map(({ name }) => name).sort());
  const taken =
    request.options.kind === 'consul'
      ? 'join them and send them requests'
      : 'send them requests';
  return [
    {
      check,
      level: 'refusal',
      sentence: `Other pods have the label app=${app}, which the app uses as its selector, so it would ${taken}: ${names}.`,
      next: 'Choose another name for the app.',
    },
  ];
}
