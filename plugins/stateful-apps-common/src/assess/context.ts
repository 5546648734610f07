import {
  AppInputs,
  ClaimFacts,
  NodeFacts,
  PersistentVolumeFacts,
  PodFacts,
  ResourceFreshness,
  ResourceName,
  StatefulSetFacts,
} from '../model';
import { completeSet } from './completeSet';

/** One ordinal of the set, with the pod that stands under its name. @internal */
export interface IdentitySlot {
  ordinal: number;
  /** Name that its pod has or would have. */
  name: string;
  role: 'replica' | 'condemned';
  /** Its pod, if it is there. */
  pod?: PodFacts;
  /** A pod of somebody else that has its name. */
  foreignPod?: PodFacts;
}

/** The inputs with what is looked up in them more than once. @internal */
export interface AssessContext {
  inputs: AppInputs;
  /** The set of the inputs, with what its servers tell of their settings. */
  set: StatefulSetFacts;
  /** The instant of the assessment, milliseconds since the epoch. */
  now: number;
  freshness: ReadonlyMap<ResourceName, ResourceFreshness>;
  /** All identities, in ordinal order, condemned ones in their place. */
  slots: readonly IdentitySlot[];
  claims: ReadonlyMap<string, ClaimFacts>;
  persistentVolumes: ReadonlyMap<string, PersistentVolumeFacts>;
  nodes: ReadonlyMap<string, NodeFacts>;
}

/** More identities than this are not listed; Kubernetes itself names 3 000 pods a namespace as its limit. */
const IDENTITIES = 3000;

/** @internal */
export function buildSlots(inputs: AppInputs): IdentitySlot[] {
  const set = inputs.statefulSet;
  const slots = new Map<number, IdentitySlot>();
  const end = set.startOrdinal + Math.min(set.replicas, IDENTITIES);
  for (let ordinal = set.startOrdinal; ordinal < end; ordinal += 1) {
    const name = `${set.name}-${ordinal}`;
    slots.set(ordinal, { ordinal, name, role: 'replica' });
  }
  let condemned = false;
  for (const pod of inputs.pods) {
    const { ordinal } = pod;
    if (ordinal === undefined || pod.name !== `${set.name}-${ordinal}`)
      continue;
    const slot = slots.get(ordinal);
    if (slot) slot.pod = pod;
    else if (slots.size < 2 * IDENTITIES) {
      condemned = true;
      slots.set(ordinal, { ordinal, name: pod.name, role: 'condemned', pod });
    }
  }
  for (const pod of inputs.namesakes ?? []) {
    const slot = pod.ordinal !== undefined && slots.get(pod.ordinal);
    if (slot) slot.foreignPod = pod;
  }
  const list = [...slots.values()];
  return condemned ? list.sort((a, b) => a.ordinal - b.ordinal) : list;
}

function byName<T extends { name: string }>(items: readonly T[]) {
  const map = new Map<string, T>();
  for (const item of items) map.set(item.name, item);
  return map;
}

function byResource(items: readonly ResourceFreshness[]) {
  const map = new Map<ResourceName, ResourceFreshness>();
  for (const item of items) map.set(item.resource, item);
  return map;
}

/** @internal */
export function createContext(inputs: AppInputs): AssessContext {
  const slots = buildSlots(inputs);
  return {
    inputs,
    set: completeSet(inputs, slots),
    now: Date.parse(inputs.now),
    freshness: byResource(inputs.freshness),
    slots,
    claims: byName(inputs.claims),
    persistentVolumes: byName(inputs.persistentVolumes),
    nodes: byName(inputs.nodes),
  };
}

/**
 * The StatefulSet with all that is known of its app. What its Consul agents
 * report, or last reported, outranks the pod template. Plans rest on this, and
 * so must the code that carries them out.
 *
 * Pure; does not throw.
 *
 * @public
 */
export function completedSet(inputs: AppInputs): StatefulSetFacts {
  return createContext(inputs).set;
}
