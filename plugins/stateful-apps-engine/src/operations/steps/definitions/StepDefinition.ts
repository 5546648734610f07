import {
  ConsulRight,
  FailureMode,
  RawSet,
  RawTemplate,
  RepairAction,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { Effect } from '../effects';
import { PlannedWrite, UntriedWrite } from '../writes/PlannedWrite';

export type StepType = RepairAction['type'];

export interface StepCase {
  context: AssessContext;
  /** The StatefulSet now and after the step. Without them, the writes lack the bodies and creations that are built from them. */
  manifests?: { set: RawSet; after: RawSet; survivor?: RawTemplate };
}

export type EffectsOf<T extends StepType> = (
  action: RepairAction & { type: T },
  context: AssessContext,
) => Effect[];

export type WritesOf<T extends StepType> = (
  action: RepairAction & { type: T },
  subject: StepCase,
) => Array<PlannedWrite | UntriedWrite>;

/** All that plans, runs and statuses know about one type of step. */
export interface StepDefinition<T extends StepType = StepType> {
  /**
   * - `none`: a run that stops after it has nothing to report or revert.
   * - `confirmed`: the action checks its own result.
   * - `observed`: later steps wait until `pendingChange` sees the result.
   */
  change: 'none' | 'confirmed' | 'observed';
  /** Whether its duration grows with the data, so that it is overdue later. */
  isTransfer?: boolean;
  /** Whether an operator can run it after the repair, with their own Consul token. */
  isDeferrable?: boolean;
  /** The later step that `abortEarly` runs to revert it. */
  rollback?: StepType;
  /** Set if it disturbs the app without stopping a pod: the status reasons that it causes or resolves. */
  disturbs?: readonly FailureMode[];
  /** The ACL permissions of the repair token. Absent if the action bypasses Consul's API, or uses the snapshot token. */
  acl?: readonly ConsulRight[];
  /** The RBAC permissions of the repair ServiceAccount, each as a verb and a resource. */
  rbac:
    | readonly string[]
    | ((action: RepairAction & { type: T }) => readonly string[]);
  /** What it does to pods and data. The shared prechecks follow from that. */
  effects: EffectsOf<T>;
  /** Its writes to Kubernetes, and those of its rollback. Those of the StatefulSet controller follow from `effects`. */
  writes: WritesOf<T>;
}

export type StepDefinitions = { [T in StepType]: StepDefinition<T> };

export const none = (): never[] => [];

/** For a step that stops no pod, and changes only Consul, files in a container, or the backup store. */
export const OUTSIDE_KUBERNETES = { effects: none, writes: none };
