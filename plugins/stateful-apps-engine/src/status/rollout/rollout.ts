import {
  ANNOTATION_UPDATE_STRATEGY,
  PodFacts,
  StatefulSetFacts,
  TurnView,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { isGenerationObserved, isAvailable, isReady } from '../identityState';
import { awaitingUpdate, getsNewestTemplate } from './replacement';

/** The pods that a rolling update replaces together. The controller rounds a percentage down. */
export function updatesAtOnce({
  maxUnavailable = '1',
  replicas,
  unknownStrategy,
}: StatefulSetFacts): number {
  if (unknownStrategy) return Math.max(replicas, 1);
  const value = parseInt(maxUnavailable, 10) || 1;
  const pods = maxUnavailable.endsWith('%')
    ? Math.floor((replicas * value) / 100)
    : value;
  return Math.max(Math.min(pods, replicas), 1);
}

/** The fewest replicas that are up while a rollout replaces these ordinals, highest first. */
export function fewestDuringRollout(
  set: StatefulSetFacts,
  ordinals: readonly number[],
  up: Iterable<number>,
): number {
  const left = [...ordinals].sort((a, b) => b - a);
  const ready = new Set(up);
  let fewest = ready.size;
  while (left.length > 0) {
    const batch = left.splice(0, updatesAtOnce(set));
    for (const ordinal of batch) ready.delete(ordinal);
    fewest = Math.min(fewest, ready.size);
    for (const ordinal of batch) ready.add(ordinal);
  }
  return fewest;
}

/** Why the pod template must not be changed under this update strategy. */
export function whyStrategyRefuses({
  unknownStrategy,
}: StatefulSetFacts): string | undefined {
  return (
    unknownStrategy &&
    `The update strategy ${unknownStrategy} is not supported: a change of the pod template may stop all pods at once. Set updateStrategy.type to RollingUpdate or OnDelete first.`
  );
}

/** What the StatefulSet controller does next, as far as it is observable. */
export interface Rollout {
  /** What each replica waits for, by ordinal. */
  waitsFor: ReadonlyMap<number, string>;
  /** Each replica's position in the update order, by ordinal. */
  turns: ReadonlyMap<number, TurnView>;
  /** The rollout status in one sentence. */
  sentence?: string;
  /** Whether the controller is replacing pods without operator action. */
  moving: boolean;
}

/** Why the controller does not proceed past this replica. */
function blockerOf(
  context: AssessContext,
  slot: IdentitySlot,
): string | undefined {
  const { pod, name } = slot;
  if (!pod) return `${name} to be running and ready`;
  if (pod.deletionTimestamp) return `the old pod of ${name} to terminate`;
  if (!isReady(pod)) return `${name} to be running and ready`;
  return isAvailable(context, pod)
    ? undefined
    : `${name} to be ready for ${context.set.minReadySeconds} s`;
}

/** Startup: in order, each pod after all lower ordinals are available. */
function waitToStart(
  context: AssessContext,
  waitsFor: Map<number, string>,
): string | undefined {
  let blocker: string | undefined;
  for (const slot of context.slots) {
    if (slot.role !== 'replica') continue;
    if (!slot.pod && blocker) waitsFor.set(slot.ordinal, blocker);
    blocker ??= blockerOf(context, slot);
  }
  return blocker;
}

/** Scale down: highest ordinal first, one after the other. */
function waitToEnd(
  context: AssessContext,
  waitsFor: Map<number, string>,
  blocker: string | undefined,
) {
  let higher: string | undefined;
  for (const slot of [...context.slots].reverse()) {
    if (slot.role !== 'condemned') continue;
    const reason = blocker ?? higher;
    if (reason && !slot.pod?.deletionTimestamp) {
      waitsFor.set(slot.ordinal, reason);
    }
    higher ??= `${slot.name} to be removed`;
  }
}

function hasOldRevision(context: AssessContext, pod: PodFacts): boolean {
  const { updateRevision } = context.set.status;
  return updateRevision !== undefined && pod.revision !== updateRevision;
}

/** A pod that works must not be deleted for a template that does not. */
function waitUnderOnDelete(context: AssessContext): string {
  const isUnproven = context.slots.some(
    ({ pod }) => pod && !hasOldRevision(context, pod) && !isReady(pod),
  );
  return isUnproven || ANNOTATION_UPDATE_STRATEGY in context.set.annotations
    ? 'the paused rollout; keep this pod'
    : 'its pod to be deleted manually (OnDelete)';
}

/** Rolling update: from the highest ordinal down to the partition. */
function waitForUpdate(
  context: AssessContext,
  waitsFor: Map<number, string>,
  blocker: string | undefined,
) {
  const { updateStrategy, partition } = context.set;
  let higher: string | undefined;
  for (const slot of [...context.slots].reverse()) {
    const { pod, ordinal, role, name } = slot;
    if (role !== 'replica') continue;
    if (pod && !pod.deletionTimestamp && hasOldRevision(context, pod)) {
      if (updateStrategy === 'OnDelete') {
        waitsFor.set(ordinal, waitUnderOnDelete(context));
      } else if (!getsNewestTemplate(context.set, ordinal)) {
        waitsFor.set(ordinal, `partition ${partition} to be lowered`);
      } else if (blocker ?? higher) {
        waitsFor.set(ordinal, (blocker ?? higher)!);
      }
      higher ??= `${name} to be updated and ready`;
    } else {
      higher ??= blockerOf(context, slot);
    }
  }
}

/** Replicas whose pods have an earlier revision. */
function outdated(context: AssessContext): IdentitySlot[] {
  return context.slots.filter(
    ({ pod, role }) =>
      role === 'replica' && pod && hasOldRevision(context, pod),
  );
}

/**
 * The highest ordinal is updated first; those below the partition never are.
 */
function takeTurns(context: AssessContext): Map<number, TurnView> {
  const turns = new Map<number, TurnView>();
  if (context.set.updateStrategy === 'OnDelete') return turns;
  const waiting = awaitingUpdate(context);
  for (const [index, { ordinal }] of waiting.entries()) {
    turns.set(ordinal, { at: waiting.length - index, of: waiting.length });
  }
  return turns;
}

function describe(context: AssessContext): Omit<Rollout, 'waitsFor' | 'turns'> {
  const { updateStrategy, partition, replicas } = context.set;
  if (!isGenerationObserved(context.set)) {
    return {
      moving: true,
      sentence:
        'Rollout: the controller has not observed the latest change yet.',
    };
  }
  const old = outdated(context);
  if (old.length === 0) return { moving: false };
  const keep = `${old.length} of ${replicas} pods keep an earlier revision`;
  if (updateStrategy === 'OnDelete') {
    return {
      moving: false,
      sentence: `${keep} until they are deleted (OnDelete).`,
    };
  }
  if (awaitingUpdate(context).length === 0) {
    const readsConfigMap = context.set.templateVolumes.some(
      it => it.source === 'configMap',
    );
    return {
      moving: false,
      sentence: `Rollout paused by partition ${partition}: ${keep}.${
        readsConfigMap
          ? ' A partition does not hold ConfigMaps: a pod that restarts reads the new ones with its old image, and may crash.'
          : ''
      }`,
    };
  }
  const updated = context.slots.filter(
    ({ pod, role }) =>
      role === 'replica' && pod && !hasOldRevision(context, pod),
  ).length;
  return {
    moving: true,
    sentence: `Rollout: ${updated} of ${replicas} pods have the new revision.`,
  };
}

/**
 * Mirrors the order of the StatefulSet controller: create replicas upwards,
 * delete condemned pods downwards, then update downwards. With `OrderedReady`,
 * an unavailable pod blocks everything after it.
 */
export function planRollout(context: AssessContext): Rollout {
  const waitsFor = new Map<number, string>();
  const ordered = context.set.podManagementPolicy === 'OrderedReady';
  const blocker = ordered ? waitToStart(context, waitsFor) : undefined;
  if (ordered) waitToEnd(context, waitsFor, blocker);
  waitForUpdate(context, waitsFor, blocker);
  return { waitsFor, turns: takeTurns(context), ...describe(context) };
}
