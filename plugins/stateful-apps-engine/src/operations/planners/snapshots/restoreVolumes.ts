import {
  listFirst,
  LossStatement,
  parseAsideClaim,
  podsOfSwap,
  sizeText,
  VolumeSwap,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { replicationEvidence } from '../../../status/replication/description';
import { isUnavailable } from '../../../status/volumes/lostData';
import { restoreMarkOf } from '../../../status/volumes/restores';
import {
  describeForeignOrigin,
  whyNeverRestored,
} from '../../../status/volumes/snapshots';
import { mayBeMisbound } from '../../../status/volumes/survival';
import {
  definePlanner,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { noOtherActorGuard } from '../../judge/prechecks/commonGuards';
import { createRisk } from '../../judge/riskRules';
import { autoscalerRisk } from '../../judge/risks/fieldOwners';
import {
  storageGuard,
  unreadGuard,
  whyVolumeDoesNotFit,
} from '../shared/claimGuards';
import { graceLimitNotes } from './graceLimit';
import {
  heldCount,
  otherReplicasGuard,
  otherReplicasNotes,
  startSteps,
} from './otherReplicas';
import { sharedNodeNotes } from './placeVolumes';
import { planSwaps } from './planSwaps';
import { terminatingGuard } from './replicaClaims';
import { restoreRisks } from './restoreRisks';
import {
  incompleteQuorumGuard,
  RestoreScope,
  restoreScope,
} from './restoreScope';
import {
  lastKnownClaim,
  nextClaimOf,
  RestoreTarget,
  whyUnusable,
} from './restoreSources';
import { stagingSecrets } from './staging';
import { findSwapBlocker } from './swapBlockers';
import { swapSteps } from './swapSteps';

/** Why the replica's next PVC could bind to another volume than the restored one. */
function whyBoundElsewhere(
  { inputs }: AssessContext,
  { name, template }: RestoreTarget,
): string | undefined {
  if (template?.volumeName)
    return `The PVC template ${template.name} names PersistentVolume ${template.volumeName}, so it binds to no other. Copy the files from a restored PVC instead.`;
  const rival = inputs.persistentVolumes.find(
    it => it.claim?.name === name && !it.claim.uid,
  );
  return (
    rival &&
    `PersistentVolume ${rival.name} is reserved for PVC ${name}, which could bind to it. Point its claimRef at another name first.`
  );
}

/** Members that stop together may not form their cluster again, so only an app that is known not to vote is promised an undo. */
function describeUndo(
  context: AssessContext,
  kept: readonly VolumeSwap[],
): string {
  const { set } = context;
  const name = parseAsideClaim(kept[0].kept)?.set;
  const { votes } = replicationEvidence(context).known;
  if (new Set(kept.map(it => it.pod)).size < 2 || votes?.value === false)
    return `To undo the restore, restore ${name}.`;
  const back = `You can put it back by restoring ${name}, but the app may then need its own recovery to start.`;
  return set.replicas > 0 && set.podManagementPolicy === 'OrderedReady'
    ? `${back} To lower that risk, scale to 0 before this restore, which stops the replicas in order.`
    : back;
}

/** Whether an undo could bind the current volume, if there is one, to the replica's next PVC. */
function fitsBack(context: AssessContext, target: RestoreTarget): boolean {
  const { claim } = target;
  const volume = context.persistentVolumes.get(claim?.volumeName ?? '');
  return (
    !claim ||
    !volume ||
    !whyVolumeDoesNotFit(nextClaimOf(context, target), claim, volume)
  );
}

/** A replaced volume missed the expansions since. */
function shrinkingNotes({ targets }: RestoreScope): string[] {
  return targets.flatMap(({ name, claim, source }) => {
    const [now, then] = [claim?.actualBytes ?? 0, source.aside?.actualBytes];
    return then && then < now
      ? `PVC ${name} goes back from ${sizeText(now)} to ${sizeText(then)}. Expand it again afterwards.`
      : [];
  });
}

function notesOf(
  context: AssessContext,
  scope: RestoreScope,
  swaps: readonly VolumeSwap[],
): string[] {
  const { targets, unused, isQuorum } = scope;
  const kept = swaps.filter(it => it.volume);
  const note = (names: string[], sentence: (list: string) => string) =>
    names.length > 0 ? [sentence(listFirst([...new Set(names)]))] : [];
  const misbound = targets.flatMap(({ claim }) =>
    claim && mayBeMisbound(context, claim) ? claim : [],
  );
  const misfits = targets.filter(it => !fitsBack(context, it));
  const canUndo =
    misfits.length === 0 &&
    !(isQuorum && kept.length < swaps.length) &&
    !kept.some(it => isUnavailable(context, it.claim));
  return [
    ...note(
      kept.map(it => it.kept),
      list =>
        `The current data is kept on PVC ${list}.${canUndo ? ` ${describeUndo(context, kept)}` : ''}`,
    ),
    ...otherReplicasNotes(context, scope),
    ...shrinkingNotes(scope),
    ...graceLimitNotes(context, swaps),
    ...sharedNodeNotes(context, swaps),
    ...note(
      misfits.map(it => it.name),
      list =>
        `The current volume of PVC ${list} does not fit the PVC template, so this restore cannot be undone. To be able to return to the current data, take a snapshot first.`,
    ),
    ...[...new Set(swaps.flatMap(it => stagingSecrets(context, it)))].map(
      secret =>
        `The StorageClass requires Secret ${secret} for a new volume. If it is missing, create it first as a copy of the saved volume's Secret, and keep it afterwards.`,
    ),
    ...note(
      misbound.flatMap(it => it.volumeName ?? []),
      list =>
        `PersistentVolume ${list} may still have newer data, and the restore does not keep it for an undo. To keep that data, bind the volume to its PVC again first.`,
    ),
    ...note(
      swaps.flatMap(it =>
        it.volume || misbound.some(({ name }) => name === it.claim)
          ? []
          : it.claim,
      ),
      list =>
        `PVC ${list} has no volume now, so there is none to keep for an undo.`,
    ),
    ...note(
      targets.flatMap(it => (it.template || lastKnownClaim(it) ? [] : it.name)),
      list =>
        `The manifest of PVC ${list} is unknown, so it is created as ReadWriteOnce and without labels. To keep them, scale to 0 and apply that manifest first.`,
    ),
    ...note(
      swaps.flatMap(it => (it.staging && !it.fallbackNode ? it.pod : [])),
      list =>
        `No node is known to fit ${list}. The restore waits up to 30 minutes for the scheduler to find one, and stops no pod until then.`,
    ),
    ...note(
      targets.flatMap(({ slot }) => (slot.role === 'replica' ? [] : slot.name)),
      list => `Scale up afterwards to start ${list} on the restored data.`,
    ),
    ...unused,
    ...(context.set.app.kind !== 'web' &&
    targets.some(it => context.set.initVolumes?.includes(it.volume))
      ? [
          'An init container mounts the volume, and runs on the restored files again.',
        ]
      : []),
  ];
}

function lossOf(
  { set }: AssessContext,
  { targets }: RestoreScope,
  snapshot: string,
  replicas: string[],
): LossStatement | undefined {
  const hasForeign = targets.some(it => it.source.isForeign);
  // A volume stays mounted after its PVC or PersistentVolume is gone.
  const mounted = targets.filter(
    it => it.claim?.phase !== 'Bound' && it.slot.pod?.phase === 'Running',
  );
  const sentence = [
    hasForeign &&
      `The data of ${snapshot} takes the place of this app's. It is from ${describeForeignOrigin(set)}`,
    mounted.length > 0 &&
      `The volume of PVC ${listFirst(mounted.map(it => it.name))} cannot be kept, but its pod may still have the data mounted. Copy out what you need first.`,
  ]
    .filter(Boolean)
    .join(' ');
  return sentence
    ? {
        sentence,
        atLeast: 0,
        replicas,
        ...(hasForeign && { isForeignBackup: true }),
      }
    : undefined;
}

/** A rollback after a migration waits for a pod that cannot start on the migrated data, and only the restore ends that. */
function withoutStuckRollout(subject: OperationCase): OperationCase {
  const isStuck = subject.view.identities.some(
    ({ state, pod, wait }) =>
      pod &&
      !pod.ready &&
      (state === 'needs-person' || wait || pod.restarts > 0),
  );
  return isStuck
    ? { ...subject, rollout: { ...subject.rollout, moving: false } }
    : subject;
}

function describeChange(
  { targets }: RestoreScope,
  snapshot: string,
  pods: string[],
): string {
  const { takenAt, aside } = targets[0].source;
  const change = `The data of ${listFirst(pods)} is replaced with that of ${snapshot}${takenAt ? `, from ${takenAt}` : ''}.`;
  if (!aside) return change;
  return `${change} This ${restoreMarkOf(aside)?.isUndo ? 'redoes the restore that was undone' : 'undoes the restore'} at that time.`;
}

/** Replaces volumes in place with those of a snapshot, or with those that an earlier restore replaced. */
export function planRestoreVolumes(
  subject: OperationCase<'claimUsers'>,
  request: { snapshot: string; ordinal?: number },
): OperationResult {
  const { context } = subject;
  const { set } = context;
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  const never = whyNeverRestored(set);
  if (never) return refuse(never);
  const scope = restoreScope(subject, request);
  if ('guard' in scope) return scope;
  const { targets } = scope;
  const refusal =
    unreadGuard(subject, 'persistentvolumeclaims') ??
    terminatingGuard(subject, [...targets, ...scope.emptied]) ??
    otherReplicasGuard(subject, scope) ??
    incompleteQuorumGuard(subject, scope) ??
    unreadGuard(subject, 'persistentvolumes') ??
    unreadGuard(subject, 'storageclasses');
  if (refusal) return refusal;
  const unusable = targets
    .map(it => whyUnusable(context, it) ?? whyBoundElsewhere(context, it))
    .find(Boolean);
  if (unusable) return refuse(unusable);
  const swaps = planSwaps(context, scope);
  const pods = [
    ...new Set([
      ...swaps.flatMap(it => (it.source ? [it.pod, ...podsOfSwap(it)] : [])),
      ...scope.extras.map(it => it.name),
    ]),
  ];
  const isPartial = scope.replicas.some(it => !pods.includes(it.name));
  const tied = scope.untouched.find(
    ({ slot, template, claim }) =>
      template &&
      claim?.volumeName &&
      swaps.some(it => it.pod === slot.name && it.staging && !it.fallbackNode),
  );
  if (tied)
    return refuse(
      `No node can run ${tied.slot.name} with PVC ${tied.name}, which is not restored. Restore a set that has all its PVCs, or make that volume's node available.`,
    );
  const taken = swaps
    .flatMap(it => (it.staging ? [it.source, it.kept] : it.kept))
    .find(name => context.claims.has(name));
  if (taken)
    return {
      ...refuse(
        `PVC ${taken} is left from an earlier restore. Delete that PVC first.`,
      ),
      next: [{ repair: 'delete-claim', claim: taken }],
    };
  const replicas = heldCount(context, scope);
  const autoscaled = autoscalerRisk(subject, [{ replicas }]);
  return {
    guards: [
      findSwapBlocker(subject, swaps, targets[0].source.set) ??
        storageGuard(
          subject,
          'pass',
          'Each source is ready and fits its PVC template, and nothing else holds the PVCs.',
        ),
      noOtherActorGuard(withoutStuckRollout(subject)),
    ],
    why: describeChange(scope, request.snapshot, pods),
    risks: [
      ...restoreRisks(context, scope, swaps),
      ...(autoscaled ? [createRisk('Autoscaled', autoscaled)] : []),
    ],
    notes: notesOf(context, scope, swaps),
    loss: lossOf(context, scope, request.snapshot, pods),
    untouched: [
      "the StatefulSet's spec",
      'the snapshots',
      ...(isPartial ? ['all other pods and their PVCs'] : []),
    ],
    steps: () => [
      ...swapSteps(context, swaps, replicas),
      ...startSteps(subject, scope),
    ],
  };
}

export const restoreVolumesPlanner = definePlanner('restore-volumes', {
  needs: ['claimUsers', 'autoscalers', 'requestedSnapshot'],
  activity: 'Restoring volumes',
  plan: planRestoreVolumes,
  result: ({ plan }, { snapshot }) => {
    const claims = plan.steps.flatMap(({ action }) =>
      action?.type === 'swap-volumes'
        ? action.swaps.flatMap(it => (it.source ? it.claim : []))
        : [],
    );
    return claims.length > 0
      ? `Restored PVC ${listFirst(claims)} from ${snapshot}.`
      : 'All steps are done.';
  },
});
