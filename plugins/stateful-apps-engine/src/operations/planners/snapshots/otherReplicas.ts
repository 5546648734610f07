import {
  ANNOTATION_REPLICATION,
  annotateCommand,
  GuardResult,
  listFirst,
  majorityOf,
  parseAsideClaim,
  RepairRequest,
  RepairStep,
  setNameOf,
  shellCommand,
} from '../../../common';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { identityAt } from '../../../status/contextQueries';
import { replicationEvidence } from '../../../status/replication/description';
import {
  currentSnapshots,
  replicaOfClaim,
} from '../../../status/volumes/snapshots';
import { OperationCase } from '../../facts/OperationCase';
import { storageGuard } from '../shared/claimGuards';
import { findUndersized, growClaimsSteps } from '../shared/claimSizes';
import { awaitHealthyStep } from '../shared/steps';
import { ReplicaClaim, replicaClaims } from './replicaClaims';
import type { RestoreScope } from './restoreScope';
import { restoreSources } from './restoreSources';

// After a restore of all replicas, no other PVC may bring the replaced data back,
// even after `kubectl scale`. So the restore sets those PVCs aside too.

/** Whether an empty replica is observed or stated to copy all data from the others. */
export function copiesAllData(context: AssessContext): boolean {
  return replicationEvidence(context).known.data?.value === 'all';
}

/** The PVCs with a volume of all replicas but these, also of replicas that are scaled away. */
export function claimsOfOthers(
  context: AssessContext,
  restored: readonly number[],
): ReplicaClaim[] {
  const ordinals = [...context.claims.keys()]
    .filter(name => !parseAsideClaim(name))
    .map(name => replicaOfClaim(context.set, name))
    .filter(it => Number.isInteger(it) && !restored.includes(it));
  const slots = [...new Set(ordinals)]
    .sort((a, b) => a - b)
    .map(it => identityAt(context, it));
  return replicaClaims(context, slots).filter(
    ({ template, claim, slot }) =>
      template &&
      claim?.volumeName &&
      (slot.role === 'replica' || !claim.deletionTimestamp),
  );
}

/** The replica count until a restored member leads. Absent if no replica has to wait. */
export function heldCount(
  { set }: AssessContext,
  { extras }: Pick<RestoreScope, 'extras'>,
): number | undefined {
  return set.replicas > 0 && extras.length > 0
    ? extras[0].ordinal - set.startOrdinal
    : undefined;
}

/** A ready set with every PVC of these replicas. */
export function findCompleteSet(
  context: AssessContext,
  { targets, replicas }: Pick<RestoreScope, 'targets' | 'replicas'>,
): string | undefined {
  const sources = restoreSources(context).filter(
    it => it.aside || it.snapshot?.isReady,
  );
  const needed = replicaClaims(context, replicas).filter(it => it.template);
  const sets = [
    targets[0].source.set,
    ...currentSnapshots(context).map(setNameOf),
  ];
  return [...new Set(sets)].find(
    name =>
      name &&
      needed.every(claim =>
        sources.some(it => it.set === name && it.claim === claim.name),
      ),
  );
}

const names = (slots: readonly IdentitySlot[]) =>
  listFirst(slots.map(it => it.name));

/** Refuses a set that lacks replicas which can neither keep their data nor start empty. */
export function otherReplicasGuard(
  subject: OperationCase,
  scope: RestoreScope,
): GuardResult | undefined {
  const { context } = subject;
  const { set } = context;
  const { extras, gaps, replicas, isQuorum } = scope;
  const refuse = (
    why: string,
    steps: RepairRequest[] = [],
    command?: string,
  ) => {
    const snapshot = findCompleteSet(context, scope);
    const other = snapshot ? ` The set ${snapshot} has all replicas.` : '';
    const next = snapshot
      ? [{ repair: 'restore-volumes', snapshot } as const, ...steps]
      : steps;
    return {
      ...storageGuard(subject, 'fail', why + other, command),
      ...(next.length > 0 && { next }),
    };
  };
  if (gaps.length > 0 && set.replicas > 0 && !isQuorum)
    return refuse(
      `The set has no snapshot of ${names(gaps)}, whose newer data could replace the restored data. If the replicas are independent, restore them one at a time.`,
    );
  if (extras.length === 0 || (set.replicas === 0 && !isQuorum))
    return undefined;
  const count = replicas.length - extras.length;
  const lacks = `The set has no snapshot of ${names(extras)}`;
  const peers = set.workload?.peers ?? 0;
  if (isQuorum && count < majorityOf(peers))
    return refuse(
      `${lacks}. The restored replicas are no majority of the ${peers} peers that the pod template lists, so empty members could outvote them. Shorten the peer list and scale to ${count} first.`,
    );
  if (copiesAllData(context)) return undefined;
  const scale = `scale to ${count} first, and scale up after the restore`;
  const steps = [{ repair: 'scale', replicas: count } as const];
  if (replicationEvidence(context).apparent.data?.value === 'part')
    return refuse(
      `${lacks}, which may hold a shard that the restored replicas do not expect. To restore this set, ${scale}.`,
      steps,
    );
  const statement = `${ANNOTATION_REPLICATION}=${isQuorum ? 'quorum' : 'primary'}`;
  return refuse(
    `${lacks}, and it is unknown whether the replicas copy each other. If each has all data, annotate the StatefulSet with ${statement}. If each has its own, use the value independent. Otherwise ${scale}.`,
    steps,
    annotateCommand(set, statement),
  );
}

/** What happens to the replicas that the set does not restore. */
export function otherReplicasNotes(
  context: AssessContext,
  scope: RestoreScope,
): string[] {
  const { extras, emptied } = scope;
  const isHeld = heldCount(context, scope) !== undefined;
  const away = emptied.filter(it => it.slot.role !== 'replica');
  return [
    isHeld &&
      `The set has no snapshot of ${names(extras)}, which stays stopped until the restored replicas serve. It then starts on an empty volume, and copies their data.`,
    away.length > 0 &&
      `PVC ${listFirst(away.map(it => it.name))} is from before this restore, and would bring that data back at a scale-up. It is set aside too, so its replica then starts empty.`,
  ].filter(it => it !== false);
}

/** The steps after the swap. Empty members could outvote or overwrite a restored one, so they start last. */
export function startSteps(
  subject: OperationCase,
  scope: RestoreScope,
): RepairStep[] {
  const { context } = subject;
  const { name, namespace, replicas, uid } = context.set;
  const count = heldCount(context, scope);
  const restored = awaitHealthyStep(subject, {
    replicas: count,
    isRestore: true,
  });
  if (count === undefined) return [restored];
  const undersized = scope.emptied
    .filter(it => it.slot.role === 'replica')
    .flatMap(it => findUndersized(context, [it.slot], it.name));
  return [
    restored,
    {
      sentence: `Scale ${name} back to ${replicas}, which starts ${names(scope.extras)} on an empty volume.`,
      commands: [
        shellCommand`kubectl -n ${namespace} scale statefulset/${name} --replicas=${replicas}`,
      ],
      expects: 'The new pods copy the restored data.',
      action: {
        type: 'change-set',
        setUid: uid,
        change: { replicas },
        isReturn: true,
      },
    },
    ...growClaimsSteps(undersized, context.set),
    awaitHealthyStep(subject, { isRestore: true }),
  ];
}
