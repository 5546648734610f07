import { projectObject } from '../../kubernetes/projectObject';
import { asCount, asRecord } from '../../lib/json';
import { patchSpecCommand } from '../../lib/shell';
import { ConsulOptions, PreflightFinding, StatefulSetFacts } from '../../model';
import { diffObject } from '../diff';
import { isOurs } from './existingObjects';
import { PreflightFacts } from './PreflightFacts';

/** Whether Consul servers leave the cluster before their pods end. @internal */
export function leavesOnShutdown({ app }: StatefulSetFacts): boolean {
  return app.consul?.preStop !== undefined || !!app.consul?.leavesOnTerminate;
}

/** What a change of a StatefulSet does to its pods. @internal */
interface SetChange {
  /** Its pods are replaced, one after another. */
  replaces: boolean;
  /** How many of them go for good. */
  removes: number;
  /** How many new ones it gets. */
  adds: number;
  /** How long one has to be ready before the next is replaced. */
  minReadySeconds: number;
}

function specOf(set: unknown): Record<string, unknown> {
  return asRecord(asRecord(set)?.spec) ?? {};
}

/**
 * Compares a StatefulSet that stands with what it would become.
 *
 * @param found - as the API server has it.
 * @param after - as the API server would have it, with all its defaults.
 * @internal
 */
function describeSetChange(found: unknown, after: unknown): SetChange {
  const before = specOf(found);
  const wanted = specOf(after);
  const more = asCount(wanted.replicas, 1) - asCount(before.replicas, 1);
  return {
    replaces: diffObject(before.template, wanted.template).length > 0,
    removes: Math.max(0, -more),
    adds: Math.max(0, more),
    minReadySeconds: asCount(wanted.minReadySeconds),
  };
}

const check = 'change';

/**
 * A server that comes back becomes a voter 16 to 20 s after it has joined.
 * Without that time between them a healthy cluster of three lost its quorum
 * when its pods were replaced.
 */
const VOTER_SECONDS = 20;

interface ExistingSet {
  set: StatefulSetFacts;
  change: SetChange;
}

/** The app that stands, with what becomes of its pods; `undefined` where there is none of ours or the change is refused. */
function existingSet({
  request,
  objects,
}: PreflightFacts): ExistingSet | undefined {
  const standing = objects.find(({ object }) => object.kind === 'StatefulSet');
  if (standing?.state !== 'present') return undefined;
  const { found, tried } = standing;
  const set = projectObject('statefulsets', found);
  if (!set || !isOurs(found, request.ref.name)) return undefined;
  // What is refused never comes about.
  if (!tried || 'refused' in tried) return undefined;
  return { set, change: describeSetChange(found, tried.after) };
}

/** What happens to the pods of the app that stands; `undefined` where nothing does. */
function podsAtStake(facts: PreflightFacts): ExistingSet | undefined {
  const standing = existingSet(facts);
  if (!standing || standing.set.replicas === 0) return undefined;
  const { replaces, removes } = standing.change;
  return replaces || removes > 0 ? standing : undefined;
}

/** Whether the app stands and no pod of it has to be placed for what is asked. @internal */
export function schedulesNoPod(facts: PreflightFacts): boolean {
  const standing = existingSet(facts);
  return (
    standing !== undefined &&
    !standing.change.replaces &&
    standing.change.adds === 0
  );
}

/** Whether the app exists and the request does not scale it up. @internal */
export function addsNoPod(facts: PreflightFacts): boolean {
  return existingSet(facts)?.change.adds === 0;
}

/**
 * The version of the StatefulSet by which its pods were judged, where the
 * change puts them at stake: another version, also of its status alone, has to
 * be judged anew.
 *
 * @public
 */
export function judgedVersion(facts: PreflightFacts): string | undefined {
  return podsAtStake(facts)?.set.resourceVersion;
}

function describe({ replaces, removes }: SetChange): string {
  const servers = removes === 1 ? 'a server' : `${removes} servers`;
  const parts = [
    ...(removes > 0 ? [`take away ${servers}`] : []),
    ...(replaces ? ['replace its pods one after another'] : []),
  ];
  return parts.join(' and ');
}

/** Servers leave while others are down: that may take the quorum, and without claims the data. */
function wholenessFinding(
  { verdict }: PreflightFacts,
  set: StatefulSetFacts,
  change: SetChange,
): PreflightFinding {
  const { readyReplicas } = set.status;
  const cluster = `The Consul cluster ${set.namespace}/${set.name}`;
  const what = describe(change);
  if (readyReplicas === set.replicas && verdict?.state === 'healthy') {
    const sentence = `${cluster} is healthy; this will ${what}.`;
    return { check, level: 'pass', sentence };
  }
  const ready = `${readyReplicas} of ${set.replicas} servers are ready`;
  const why =
    verdict && verdict.state !== 'healthy'
      ? `${ready}. ${verdict.sentence}`
      : `${ready}${verdict ? '.' : ', and it has not been assessed yet.'}`;
  return {
    check,
    level: 'refusal',
    sentence: `${cluster} is not known to be whole, and this would ${what}: it may lose its quorum. ${why}`,
    next: 'Ask again once it is healthy; its tab tells what keeps it from that. To ask for exactly what stands is always possible.',
  };
}

function paceFindings(
  set: StatefulSetFacts,
  { replaces, minReadySeconds }: SetChange,
): PreflightFinding[] {
  if (!replaces || set.replicas === 1 || minReadySeconds >= VOTER_SECONDS) {
    return [];
  }
  const command = patchSpecCommand(set, { minReadySeconds: 30 });
  return [
    {
      check,
      level: 'refusal',
      sentence:
        'Its pods would be replaced faster than a new server becomes a voter, and the quorum would be lost.',
      next: `Give each of them time first, which replaces none: \`${command}\`.`,
    },
  ];
}

/** Consul reads it from its arguments only while a cluster forms. */
function autopilotFindings(
  { minQuorum }: ConsulOptions,
  { namespace, name, app }: StatefulSetFacts,
): PreflightFinding[] {
  if ((app.consul?.minQuorum ?? 0) === minQuorum) return [];
  return [
    {
      check,
      level: 'warning',
      sentence: `Autopilot’s min_quorum does not become ${minQuorum} by this: a cluster that has formed keeps the one that it has.`,
      next: `Set it once the servers are there: \`kubectl -n ${namespace} exec ${name}-0 -- consul operator autopilot set-config -min-quorum=${minQuorum}\`.`,
    },
  ];
}

/** Data of pods that are replaced, where they lie on no claim. */
function dataFindings(
  { request }: PreflightFacts,
  set: StatefulSetFacts,
  { replaces }: SetChange,
): PreflightFinding[] {
  if (!replaces || set.claimTemplates.length > 0) return [];
  if (request.options.kind === 'nginx') {
    return [
      {
        check,
        level: 'warning',
        sentence:
          'Its pods are replaced one after another, and what was changed in their pages goes with them: they lie on no claim.',
      },
    ];
  }
  if (set.replicas === 1 || !leavesOnShutdown(set)) {
    return [
      {
        check,
        level: 'refusal',
        // One that has not left is let in again only after the next was replaced.
        sentence: `${
          set.replicas === 1
            ? 'Its only server would be replaced'
            : 'Its servers would be replaced without leaving first'
        }, and all data would be lost: they lie on no claim.`,
        next: 'Save a snapshot, delete the app, create it as it shall be, and restore the snapshot.',
      },
    ];
  }
  return [
    {
      check,
      level: 'warning',
      sentence:
        'Each server begins empty, as its data lie on no claim, and gets them from the others: while that lasts, the loss of another one may be the loss of all data.',
      next: 'Save a snapshot before: `consul snapshot save`.',
    },
  ];
}

/** What becomes of the pods of an app that stands. @internal */
export function changeFindings(facts: PreflightFacts): PreflightFinding[] {
  const atStake = podsAtStake(facts);
  if (!atStake) return [];
  const { set, change } = atStake;
  const { options } = facts.request;
  return [
    ...(options.kind === 'consul'
      ? [
          wholenessFinding(facts, set, change),
          ...paceFindings(set, change),
          ...autopilotFindings(options, set),
        ]
      : []),
    ...dataFindings(facts, set, change),
  ];
}
