import {
  AppInputs,
  ClaimFacts,
  RepairAction,
  SNAPSHOT_KEYS,
} from '../../../common';
import { dataClaims } from '../../../status/losses/copies';
import { NO_SNAPSHOT_CRDS } from '../../../protection/sources/snapshots';
import { snapshotClassFor } from '../../../status/volumes/snapshots';
import { createOperationCase, OperationCase } from '../../facts/OperationCase';
import { unreadGuard } from '../shared/claimGuards';
import { knowsSnapshots } from './expiredSnapshots';
import {
  ReplicaClaim,
  replicaClaims,
  replicasOf,
  whyShared,
} from './replicaClaims';
import { scheduledSetName, scheduledSets } from './scheduledSets';
import { snapshotAction } from './snapshotAction';

/** What a scheduled run would do now. */
export interface ScheduledSetPlan {
  /** Absent if no PVC can be saved. */
  action?: RepairAction & { type: 'take-snapshots' };
  /** Why the run fails, even if it saves the other PVCs. */
  error?: string;
  /** Whether `error` often ends by itself, as while a new replica starts. */
  mayPass?: boolean;
  /** Under the default schedule: why the app, or a PVC with its data, is skipped. */
  unsupported?: string;
  /** Whether a PVC that it saves is missing from the newest scheduled set. */
  hasNewClaim?: boolean;
  /** Whether a volume or the classes are unread, so that only a run shows if the storage takes snapshots. */
  isUnchecked?: boolean;
}

/** Why a PVC gets no snapshot. */
interface Obstacle {
  sentence: string;
  /** Set if its storage is the cause, and not its current state. */
  isLasting?: boolean;
}

function obstacleOf(
  subject: OperationCase<'claimUsers'>,
  each: ReplicaClaim,
  saved: ReadonlySet<string>,
): Obstacle | undefined {
  const { name, claim } = each;
  const { claimUsers = [] } = subject.facts;
  if (claim?.phase !== 'Bound')
    return { sentence: `PVC ${name} has no volume.` };
  const missing = snapshotClassFor(subject.context, claim).missing;
  if (missing) return { sentence: missing, isLasting: true };
  if (claim.deletionTimestamp)
    return { sentence: `PVC ${name} is Terminating.` };
  const shared = whyShared(subject, each);
  // Only a run sees the other pods, so skipping a saved PVC would leave its old snapshot as evidence.
  const isLasting = !('unknown' in claimUsers) && !saved.has(claim.uid);
  return shared ? { sentence: shared, isLasting } : undefined;
}

/**
 * Plans one run of a snapshot schedule. Unlike a manual set, it saves the PVCs
 * that it can. Nobody asked for the default schedule, so storage that cannot
 * take snapshots is no error under it.
 */
export function planScheduledSet(
  inputs: AppInputs,
  { installation, isDefault }: { installation: string; isDefault: boolean },
): ScheduledSetPlan {
  const subject = createOperationCase(inputs);
  const { context } = subject;
  const { set } = context;
  const skip = (why: string) =>
    isDefault ? { unsupported: why } : { error: why };
  const all = replicaClaims(context, replicasOf(context));
  if (all.length === 0) return skip(`The pods of ${set.name} write to no PVC.`);
  const unreadable = inputs.snapshots?.unreadable;
  if (unreadable === NO_SNAPSHOT_CRDS) return skip(unreadable);
  if (!knowsSnapshots(inputs)) {
    const error =
      unreadable ??
      unreadGuard(subject, 'persistentvolumeclaims')?.sentence ??
      "The state of the app's volumes is unknown, because a watch is not current.";
    return { error, mayPass: true };
  }
  const sets = scheduledSets(inputs);
  const saved = new Set(sets[0]?.snapshots.map(it => it.auto.claimUid));
  const claims: Array<ReplicaClaim & { claim: ClaimFacts }> = [];
  const obstacles: Obstacle[] = [];
  for (const each of all) {
    const obstacle = obstacleOf(subject, each, saved);
    const hasData = dataClaims(context, each.slot).includes(each.name);
    if (!obstacle) claims.push({ ...each, claim: each.claim! });
    else if (hasData && (each.claim || set.replicas > 0))
      obstacles.push(obstacle);
  }
  const lack = obstacles.find(it => it.isLasting)?.sentence;
  const faults = obstacles.filter(it => !(isDefault && it.isLasting));
  const error = [...new Set(faults.map(it => it.sentence))].join(' ');
  const problems = {
    ...(error && { error, mayPass: faults.every(it => !it.isLasting) }),
    ...(isDefault && lack && { unsupported: lack }),
  };
  if (claims.length === 0) {
    // Until a PVC is bound, it is unknown whether its storage can take snapshots.
    const isFault = error && !(isDefault && (lack || sets.length === 0));
    if (isFault) return problems;
    return skip(lack ?? obstacleOf(subject, all[0], saved)!.sentence);
  }
  // Only a run finds out whether another workload mounts a PVC that the pod template names.
  const mayBeShared = ({ template, claim }: (typeof claims)[number]) =>
    !template && Date.parse(claim.creationTimestamp ?? '') < sets[0]?.at;
  const name = scheduledSetName(inputs.now);
  return {
    ...problems,
    hasNewClaim: claims.some(
      it => !saved.has(it.claim.uid) && !mayBeShared(it),
    ),
    isUnchecked: claims.some(it => !snapshotClassFor(context, it.claim).found),
    action: snapshotAction(context, claims, name, claim => ({
      [SNAPSHOT_KEYS.trigger]: 'schedule',
      [SNAPSHOT_KEYS.installation]: installation,
      [SNAPSHOT_KEYS.claimUid]: claim.uid,
      [SNAPSHOT_KEYS.setSize]: String(claims.length + faults.length),
    })),
  };
}
