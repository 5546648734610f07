import { updatesAtOnce } from '../../assess/rollout';
import { ForecastBlocker } from '../../model';
import { advance } from '../consul/raftEvents';
import { terminatePods } from '../simulation/endPods';
import { settle, Simulation } from '../simulation/Simulation';
import { startPods } from '../simulation/startPods';
import { joinNames } from '../wording';

/** With `OrderedReady` nothing is removed or updated while a pod is not ready. @internal */
export function blockedByUnreadyPod(
  course: Simulation,
  replicas: number,
): ForecastBlocker | undefined {
  const { set } = course;
  if (set.podManagementPolicy !== 'OrderedReady') return undefined;
  const end = set.startOrdinal + replicas;
  for (let ordinal = set.startOrdinal; ordinal < end; ordinal += 1) {
    if (course.pods.has(ordinal)) continue;
    return {
      reason: 'OrderedReady',
      object: `StatefulSet/${set.name}`,
      sentence: `Before that, ${course.nameOf(
        ordinal,
      )} has to be ready (OrderedReady).`,
    };
  }
  return undefined;
}

function hold(
  course: Simulation,
  ordinals: number[],
  blocker: Omit<ForecastBlocker, 'object'>,
): void {
  if (ordinals.length === 0) return;
  const names = joinNames(ordinals.map(ordinal => course.nameOf(ordinal)));
  const object = `StatefulSet/${course.set.name}`;
  course.marks.add('held');
  course.addStep(
    {
      sentence: `No new pods for ${names} yet.`,
      blockers: [{ object, ...blocker }],
    },
    ordinals,
  );
}

function notReady({ set }: Simulation, ordinal: number): ForecastBlocker {
  const name = `${set.name}-${ordinal}`;
  return {
    reason: 'NotReady',
    object: `Pod/${name}`,
    sentence: `${name} is ready only when there is a leader (its readiness probe: ${set.app.consul?.readyBy}).`,
  };
}

/** Servers are replaced `maxUnavailable` at a time: each that is ready lets the next one go, whether it votes or not (consul-k8s#1929). */
function replaceServers(course: Simulation, ordinals: readonly number[]): void {
  const atOnce = updatesAtOnce(course.set);
  course.remedy = `With ${
    atOnce > 1 ? 'maxUnavailable: 1 and ' : ''
  }minReadySeconds: 30 each server votes before the next one goes.`;
  for (let index = 0; index < ordinals.length; index += atOnce) {
    const batch = ordinals.slice(index, index + atOnce);
    terminatePods(course, batch, 'deleted');
    startPods(course, batch);
    const stuck = batch.findLast(
      it => course.waiting.has(it) || !course.pods.has(it),
    );
    if (stuck !== undefined) {
      const blocker = course.waiting.get(stuck) ?? notReady(course, stuck);
      hold(course, ordinals.slice(index + atOnce), blocker);
      return;
    }
    if (course.raft) {
      const { at } = course.raft;
      course.raft = advance(course.raft, at + course.set.minReadySeconds);
    }
  }
}

/** All pods are replaced, the highest ordinal first, as `kubectl rollout restart` does. @internal */
export function simulateRollout(course: Simulation): void {
  const { set, subject } = course;
  const all = [...subject.identities.values()]
    .filter(({ role }) => role === 'replica')
    .map(({ ordinal }) => ordinal)
    .reverse();
  if (set.updateStrategy === 'OnDelete') {
    const sentence =
      'Each pod is replaced when somebody deletes it (update strategy OnDelete).';
    hold(course, all, { reason: 'OnDelete', sentence });
    return;
  }
  const blocker = blockedByUnreadyPod(course, set.replicas);
  if (blocker) {
    hold(course, all, blocker);
    return;
  }
  const lowest = set.startOrdinal + set.partition;
  const moving = all.filter(ordinal => ordinal >= lowest);
  if (course.isConsul) replaceServers(course, moving);
  else if (moving.length > 0) {
    const names = joinNames(moving.map(ordinal => course.nameOf(ordinal)));
    const atOnce = updatesAtOnce(set);
    const pace =
      atOnce > 1
        ? `${atOnce} at a time (maxUnavailable)`
        : 'one after the other';
    course.marks.add('stopped');
    course.addStep({ sentence: `${names} are replaced, ${pace}.` }, moving);
    startPods(course, moving);
  }
  hold(
    course,
    all.filter(ordinal => ordinal < lowest),
    {
      reason: 'Partition',
      sentence: `Partition ${set.partition} keeps them at their revision until it is lowered.`,
    },
  );
  settle(course);
}
