import {
  asRecord,
  GuardResult,
  projectPlacement,
  projectScheduling,
  RepairAction,
  StatefulSetFacts,
} from '../../common';
import { claimsDeletedByScaling } from '../../forecast/questions/scale';
import { ConsulFinding } from '../../status/consul/assessConsul';
import { isReadReplica } from '../../status/consul/outsideServers';
import { AssessContext, IdentitySlot } from '../../status/context';
import { identityAt } from '../../status/contextQueries';
import { isReady } from '../../status/identityState';
import { fewestDuringRollout } from '../../status/rollout/rollout';
import { NEW_REVISION } from '../steps/effects';
import { effectsOf } from '../steps/STEPS';

/** The effects of a plan between two waits for a healthy app. They count as simultaneous. */
export interface Round {
  /** The replicas whose pods stop. */
  stopped: IdentitySlot[];
  /** The replicas that get a new pod or container. */
  started: IdentitySlot[];
  /** Whether the pods are force-deleted from a host that is off. */
  isForced: boolean;
  /** Whether the StatefulSet controller replaces the pods in a rolling update. */
  isRolling: boolean;
  /** Whether the pods return on restored volumes, which may be on other nodes. */
  isRestore?: boolean;
  /** Whether only containers restart. */
  isInPlace: boolean;
  /** The new replica count. */
  replicas?: number;
  /** The revision that the pod template is set to. */
  revision?: string;
  /** The revision that a paced change sets, even if no pod starts from it. */
  template?: string;
  /** The PVCs that a step deletes with their data. */
  deletedClaims: string[];
  /** The PVCs that Kubernetes deletes because of the retention policy. */
  releasedClaims: string[];
  /** The PVCs whose volumes outlive them, and are bound again. */
  keptClaims: string[];
}

/** What most shared checks need to know about the app. */
export interface JudgedApp {
  context: AssessContext;
  consul?: ConsulFinding;
  /** As in `OperationPlan`. */
  allowsSeveralBudgets?: boolean;
}

/** The result of one shared check. Empty if the plan has no effect that concerns it. */
export interface Finding {
  guard?: GuardResult;
  /** What could not be checked, one sentence each. */
  notChecked?: string[];
}

function withSlots(
  context: AssessContext,
  slots: IdentitySlot[],
  ordinals: readonly number[],
): IdentitySlot[] {
  const known = new Set(slots.map(({ ordinal }) => ordinal));
  const added = ordinals.filter(ordinal => !known.has(ordinal));
  return [...slots, ...added.map(ordinal => identityAt(context, ordinal))];
}

function emptyRound(keptClaims: readonly string[]): Round {
  return {
    stopped: [],
    started: [],
    isForced: false,
    isRolling: false,
    isInPlace: false,
    deletedClaims: [],
    releasedClaims: [],
    keptClaims: [...keptClaims],
  };
}

/** Groups the effects of actions, in order. */
export function roundsOf(
  context: AssessContext,
  actions: ReadonlyArray<RepairAction | undefined>,
): Round[] {
  let round = emptyRound([]);
  const rounds = [round];
  let template: string | undefined;
  for (const effect of actions.flatMap(it =>
    it ? effectsOf(it, context) : [],
  )) {
    switch (effect.type) {
      case 'stops-pods':
        round.stopped = withSlots(context, round.stopped, effect.ordinals);
        round.isForced ||= effect.isForced ?? false;
        round.isRolling ||= effect.isRolling ?? false;
        round.isRestore ||= effect.isRestore;
        break;
      case 'starts-pods':
        round.started = withSlots(context, round.started, effect.ordinals);
        round.isInPlace ||= effect.isInPlace ?? false;
        round.revision ??= effect.revision ?? template;
        break;
      case 'sets-template':
        template = effect.revision;
        round.template = template;
        break;
      case 'scales':
        round.replicas = effect.replicas;
        break;
      case 'keeps-volume':
        round.keptClaims.push(effect.claim);
        break;
      case 'deletes-claim':
        if (round.keptClaims.includes(effect.claim)) break;
        round.deletedClaims.push(effect.claim);
        break;
      default:
        round = emptyRound(round.keptClaims);
        rounds.push(round);
    }
  }
  for (const each of rounds.filter(it => it.replicas !== undefined)) {
    const removed = each.stopped.map(({ ordinal }) => ordinal);
    each.releasedClaims = claimsDeletedByScaling(context.set, removed);
  }
  return rounds;
}

/**
 * Whether stopping a replica's pod costs anything. A Consul server counts while
 * it may vote, whatever its readiness probe reports.
 */
export function isUp(
  { context, consul }: JudgedApp,
  { pod, ordinal }: IdentitySlot,
): boolean {
  if (!pod || pod.deletionTimestamp) return false;
  if (!consul || consul.voters.size === 0 || isReadReplica(context, ordinal)) {
    return isReady(pod);
  }
  return [...consul.voters].some(
    ([{ slot }, isAlive]) => slot?.ordinal === ordinal && isAlive !== false,
  );
}

/** How many replicas are up before each round, and at its lowest point. */
export function readyCounts(
  app: JudgedApp,
  rounds: readonly Round[],
): Array<{ round: Round; before: number; during: number }> {
  const { set, slots } = app.context;
  const up = new Set(
    slots.filter(slot => isUp(app, slot)).map(it => it.ordinal),
  );
  return rounds.map(round => {
    const before = up.size;
    const stopped = round.stopped.map(it => it.ordinal);
    const rolling = round.isRolling
      ? fewestDuringRollout(set, stopped, up)
      : undefined;
    for (const ordinal of stopped) up.delete(ordinal);
    const during = rolling ?? up.size;
    for (const { ordinal } of round.started) up.add(ordinal);
    return { round, before, during };
  });
}

/** The StatefulSet with the scheduling rules and probes of the revision that a rollback restores. */
export function setAtRevision(
  { set, inputs }: AssessContext,
  revision: string | undefined,
): StatefulSetFacts {
  const spec = asRecord(asRecord(inputs.change?.update?.template)?.spec);
  if (revision === NEW_REVISION && spec) {
    const own = { namespace: set.namespace, labels: set.templateLabels };
    return {
      ...set,
      placement: projectPlacement(spec, own),
      scheduling: projectScheduling(spec, own),
    };
  }
  const found = inputs.controllerRevisions.find(
    ({ name }) => name === revision,
  );
  if (!found?.separation) return set;
  const workload = {
    ...set.workload,
    hasReadinessCheck: found.hasReadinessCheck ?? false,
  };
  return {
    ...set,
    separation: found.separation,
    placement: found.placement,
    workload,
  };
}
