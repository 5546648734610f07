import {
  GuardResult,
  listNames,
  PodStartFacts,
  PULL_FAILURES,
  shellCommand,
  StatefulSetFacts,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { isLive, timeSince } from '../../../status/contextQueries';
import { eventEvidence, evidence } from '../../../status/evidence';
import { isReady } from '../../../status/identityState';
import { getsNewestTemplate } from '../../../status/rollout/replacement';
import { identityVolumes } from '../../../status/volumes/dataLocation';
import { NEW_REVISION } from '../../steps/effects';
import { Round } from '../Round';

/** Why a new pod would not start or not join, and how to fix that. */
export type Blocker = Pick<GuardResult, 'sentence' | 'evidence' | 'command'>;

/** The revision that the next pod with this ordinal will have. */
export function nextRevision(
  set: StatefulSetFacts,
  ordinal: number,
): string | undefined {
  const { currentRevision, updateRevision } = set.status;
  return getsNewestTemplate(set, ordinal) ? updateRevision : currentRevision;
}

/** The revisions of a round's new pods. */
export function revisionsOf(
  { set }: AssessContext,
  { started, revision }: Round,
): Array<string | undefined> {
  return started.map(({ ordinal }) => revision ?? nextRevision(set, ordinal));
}

/** The result of the start check, if it was made for the template of a round's new pods. */
export function startFactsOf(
  context: AssessContext,
  round: Round,
): PodStartFacts | undefined {
  const { podStart } = context.inputs;
  const isForRound =
    round.revision === NEW_REVISION ||
    revisionsOf(context, round).includes(podStart?.revision);
  return isForRound ? podStart : undefined;
}

function missingObject(
  context: AssessContext,
  round: Round,
): Blocker | undefined {
  const found = startFactsOf(context, round)?.objects.find(
    ({ state, missingKeys = [], isInEnvironment }) =>
      (state === 'missing' || missingKeys.length > 0) &&
      // A restarted container keeps the volumes that its pod has mounted.
      (isInEnvironment || !round.isInPlace),
  );
  if (!found) return undefined;
  const { kind, name, missingKeys = [] } = found;
  const problem =
    found.state === 'missing'
      ? 'does not exist'
      : `has no key ${listNames(missingKeys)}`;
  return {
    sentence: `${kind} ${name} ${problem}, and the pod template requires it. Restore it first.`,
    evidence: [evidence(`${kind}/${name}`, 'get', problem)],
    command: shellCommand`kubectl -n ${context.set.namespace} describe ${kind.toLowerCase()} ${name}`,
  };
}

/** The kubelet retries the mounts of a running pod about every 90 s, but reports a repeated event less often. */
const MOUNT_EVENT_MS = 6 * 60_000;
const NOT_FOUND = /\b(configmap|secret) "([^"]+)" not found/;

/** Without permission to read an object, the kubelet's events still show that a mounted one is gone. */
function failedMount(
  context: AssessContext,
  round: Round,
): Blocker | undefined {
  const { pods, events } = context.inputs;
  const revisions = revisionsOf(context, round);
  const objects = startFactsOf(context, round)?.objects ?? [];
  for (const event of events.filter(it => it.reason === 'FailedMount')) {
    const [problem, kind, name] = NOT_FOUND.exec(event.message) ?? [];
    const pod = pods.find(({ uid }) => uid === event.involved.uid);
    const age = timeSince(context, event.lastTimestamp) ?? Infinity;
    if (!problem || !pod || !revisions.includes(pod.revision)) continue;
    const isBack = objects.some(
      it =>
        it.kind.toLowerCase() === kind &&
        it.name === name &&
        it.state === 'present',
    );
    const hasStartedSince = pods.some(
      ({ containers, revision }) =>
        revision === pod.revision &&
        containers.some(
          ({ startedAt = '', restartCount }) =>
            restartCount === 0 &&
            Date.parse(startedAt) >= Date.parse(event.lastTimestamp ?? ''),
        ),
    );
    if (isBack || hasStartedSince || age > MOUNT_EVENT_MS) continue;
    return {
      sentence: `The kubelet of ${pod.name} reports: ${problem}. Restore it first. This report counts for ${MOUNT_EVENT_MS / 60_000} minutes.`,
      evidence: [eventEvidence(event)],
      command: shellCommand`kubectl -n ${context.set.namespace} describe ${kind} ${name}`,
    };
  }
  return undefined;
}

/** Waiting reasons that the pod template causes, and not one replica's data. */
const BY_TEMPLATE = new Set([
  ...PULL_FAILURES.keys(),
  'CreateContainerConfigError',
]);

/** A pod with the same template has already tried to start. */
function failingSibling(
  context: AssessContext,
  round: Round,
): Blocker | undefined {
  const revisions = revisionsOf(context, round);
  const siblings = context.inputs.pods.filter(
    pod => revisions.includes(pod.revision) && !pod.deletionTimestamp,
  );
  // Without a quorum, a server that works may be unready, and a crash may be
  // what a scale-up fixes.
  const isCrashHarmless =
    round.replicas !== undefined ||
    siblings.some(pod => {
      const probe = context.inputs.probes.get(pod.uid);
      return isReady(pod) || (probe?.kind === 'consul' && probe.peers);
    });
  for (const pod of siblings) {
    const stuck = pod.containers.find(
      ({ state, reason = '' }) =>
        state === 'waiting' &&
        (BY_TEMPLATE.has(reason) ||
          (reason === 'CrashLoopBackOff' && !isCrashHarmless)),
    );
    if (!stuck) continue;
    return {
      sentence: `${pod.name} has the pod template that a new pod would get, and does not start (${stuck.reason}). Fix that first, or roll back.`,
      evidence: [
        evidence(`Pod/${pod.name}`, stuck.reason ?? '', stuck.message ?? ''),
      ],
      command: shellCommand`kubectl -n ${pod.namespace} describe pod ${pod.name}`,
    };
  }
  return undefined;
}

/** The PVC templates from which a round creates PVCs. */
export function templatesOfNewClaims(context: AssessContext, round: Round) {
  if (!isLive(context, 'persistentvolumeclaims')) return [];
  const used = round.started.flatMap(
    ({ name, ordinal }) =>
      identityVolumes(context, { name, ordinal, role: 'replica' }).volumes,
  );
  return context.set.claimTemplates.filter(template =>
    used.some(
      ({ name, claimName = '' }) =>
        name === template.name &&
        (!context.claims.has(claimName) ||
          round.deletedClaims.includes(claimName)),
    ),
  );
}

function missingStorageClass(
  context: AssessContext,
  round: Round,
): Blocker | undefined {
  const { storageClasses, claims } = context.inputs;
  if (!isLive(context, 'storageclasses')) return undefined;
  const name = templatesOfNewClaims(context, round)
    .flatMap(({ storageClassName }) => storageClassName ?? [])
    .find(
      wanted =>
        !storageClasses.some(it => it.name === wanted) &&
        // Static volumes bind by the name alone, and need no StorageClass object.
        !claims.some(({ storageClassName, volumeName, uid }) => {
          const isStatic = volumeName && volumeName !== `pvc-${uid}`;
          return storageClassName === wanted && isStatic;
        }),
    );
  if (!name) return undefined;
  return {
    sentence: `A new PVC would get no volume, because StorageClass ${name} does not exist. Create it first.`,
    evidence: [evidence(`StorageClass/${name}`, 'metadata.name', 'not found')],
    command: 'kubectl get storageclass',
  };
}

function unusableSource(
  context: AssessContext,
  round: Round,
): Blocker | undefined {
  const { snapshots } = context.inputs;
  // A restore brings its own volumes.
  if (!snapshots || snapshots.unreadable || round.isRestore) return undefined;
  const known = [...snapshots.items, ...(snapshots.sources ?? [])];
  for (const { sourceSnapshot: name } of templatesOfNewClaims(context, round)) {
    const source = known.find(it => it.name === name);
    if (!name || (source && (source.isReady || !source.error))) continue;
    const problem = source
      ? `has failed (“${source.error}”)`
      : 'does not exist';
    return {
      sentence: `A new PVC would get no volume, because its source, VolumeSnapshot ${name}, ${problem}. Fix that first.`,
      evidence: [evidence(`VolumeSnapshot/${name}`, 'status', problem)],
      command: shellCommand`kubectl -n ${context.set.namespace} describe volumesnapshot ${name}`,
    };
  }
  return undefined;
}

/** The first reason why Kubernetes would not start a round's new pods. */
export function findStartBlocker(
  context: AssessContext,
  round: Round,
): Blocker | undefined {
  if (round.isInPlace) return missingObject(context, round);
  return (
    missingObject(context, round) ??
    failedMount(context, round) ??
    failingSibling(context, round) ??
    missingStorageClass(context, round) ??
    unusableSource(context, round)
  );
}
