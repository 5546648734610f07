import {
  AppInputs,
  ClaimFacts,
  NodeFacts,
  PersistentVolumeFacts,
  PodFacts,
  ResourceFreshness,
  ResourceName,
  StatefulSetFacts,
} from '../common';

/** One ordinal of the StatefulSet, with its pod. */
export interface IdentitySlot {
  ordinal: number;
  /** The name that its pod has or would have. */
  name: string;
  role: 'replica' | 'condemned';
  /** Its pod, if it exists. */
  pod?: PodFacts;
  /** A pod with this name that the StatefulSet does not own. */
  foreignPod?: PodFacts;
}

/** The inputs, with indexes for repeated lookups. */
export interface AssessContext {
  inputs: AppInputs;
  /** The StatefulSet, completed with the settings that its servers report. */
  set: StatefulSetFacts;
  /** The time up to which the inputs are known to be current, in milliseconds since the epoch. */
  now: number;
  freshness: ReadonlyMap<ResourceName, ResourceFreshness>;
  /** All replicas in ordinal order, including those being scaled away. */
  slots: readonly IdentitySlot[];
  claims: ReadonlyMap<string, ClaimFacts>;
  persistentVolumes: ReadonlyMap<string, PersistentVolumeFacts>;
  nodes: ReadonlyMap<string, NodeFacts>;
}
