import { AppView, RepairKind, RepairRequest } from '../../model';
import { OperationParameter } from './parameters';

export type RequestOf<K extends RepairKind> = Extract<
  RepairRequest,
  { repair: K }
>;

/**
 * All that other code may know about an operation. It asks for these
 * properties, and never for a name. The engine has the operation's `Planner`.
 */
export interface OperationDefinition<K extends RepairKind = RepairKind> {
  /** For the OpenAPI document and the type of its request. */
  description: string;
  /** A lower-case verb phrase that begins with the operation's name in the UI. Braces enclose a parameter, `app`, or `target`: the replica or else the app. */
  phrase: string;
  parameters?: Partial<Record<OperationParameter, 'required' | 'optional'>>;
  /**
   * What a caller requires besides `repair.execute`.
   *
   * - `restore`: `backup.restore`.
   * - `rehearse`: `backup.rehearse`.
   * - `change`: the permissions of a create request for the app, also for the plan.
   * - `change-repository`: the same to start it, if `image` has another repository.
   */
  permissions: ReadonlyArray<
    'restore' | 'rehearse' | 'change' | 'change-repository'
  >;
  /** What a user types to approve a plan without a loss or a risk. With `by-notes`, a note requires the app's name. */
  consent: 'by-notes' | 'reason' | 'none';
  /**
   * What becomes of the app's data. The judge derives a plan's loss from its steps.
   *
   * - `discarded`: if the plan states a loss, a replica then starts on an empty PVC.
   * - `resynced`: a replica copies it from the others.
   * - `restored`: its volumes are swapped.
   * - `replaced`: Consul can be empty or half restored during the run.
   */
  data: 'kept' | 'discarded' | 'resynced' | 'restored' | 'replaced';
  /**
   * How a started run is checked before each step.
   *
   * - `replan`: its request is planned again.
   * - `paced`: the step is judged alone, because the run changes the pod template.
   * - `snapshot`: `snapshotMove` decides.
   * - `own`: it has rules of its own.
   */
  transitions: 'replan' | 'paced' | 'snapshot' | 'own';
  /** Its menu entries for an app in this state. Their plans decide whether they are allowed. */
  offers: 'never' | ((view: AppView) => Array<Omit<RequestOf<K>, 'repair'>>);
  /** Set if there can be many offers, so that only the Volumes or Protection sub-tab shows them. */
  isOnVolumesTab?: true;
  /** The reasons of the statuses and recommendations that it answers. */
  remedies?: readonly string[];
  /** Whether it relies on Consul's membership or replication. */
  isConsulOnly?: true;
  /** Whether an installed RBAC role may predate it, so its plan reports missing access. */
  needsNewerRole?: true;
  /** Whether a run that succeeded never affects the app's status. */
  isQuiet?: true;
  /** Whether a service token may run it, if its plan has no loss. */
  isForServices?: true;
  /** Whether its button starts it without showing the plan. */
  startsAtOnce?: true;
  /** Whether it applies to every replica if `ordinal` is omitted. */
  defaultsToAllReplicas?: true;
  /** Whether a run that stopped after a change can be requested again. */
  isRepeatable?: true;
  /** Whether its request also finishes the rollout that its stopped run has paused. */
  resumesRollout?: true;
  /** Whether its plan dry-runs the app's objects, which is costly, and which only the backend can do. */
  readsAppObjects?: true;
  /** Whether its result says which volume it emptied. */
  resultNamesLoss?: true;
  /** Whether all that it can lose is a copy of the data. */
  losesOnlyCopy?: true;
  /** Whether it brings back a Consul that has no working cluster. */
  formsCluster?: true;
  /** Whether it replaces every pod without another change. */
  restartsAllPods?: true;
  /** Whether it returns to an earlier pod template. */
  isRollback?: true;
  /** Whether it adds a PVC template, which no rollback removes. */
  addsClaimTemplate?: true;
  /** Whether it continues a stopped run, whose permissions apply. */
  continuesRun?: true;
}

/** Some definitions, in the order of their menu entries. */
export type Definitions = { [K in RepairKind]?: OperationDefinition<K> };
